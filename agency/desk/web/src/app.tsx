import './desk_host';
import { render } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { about, type About, agencies, beginAnew, comeFromProvider, countryCodes, DeskError, logOut, remember } from './desk';
import { Attestation } from './pages/attestation';
import { Check } from './pages/check';
import { Entries } from './pages/entries';
import { CertificateBanner, Health } from './pages/health';
import { Journal } from './pages/journal';
import { Ledger } from './pages/ledger';
import { Letterhead } from './pages/letterhead';
import { List } from './pages/list';
import { Log } from './pages/log';
import { Login } from './pages/login';
import { Lookup } from './pages/lookup';
import { Network } from './pages/network';
import { New } from './pages/new';
import { Notices } from './pages/notices';
import { Paper } from './pages/paper';
import { OwnPassphrase } from './pages/passphrase';
import { Permissions } from './pages/permissions';
import { Show } from './pages/show';
import { Records } from './pages/records';
import { Register } from './pages/register';
import { Start } from './pages/start';
import { Supervision } from './pages/supervision';
import { Wallet } from './pages/wallet';
import { agencyName, knowAgencies } from './parts/agencies';
import { knowCountries } from './parts/choices';
import { sendDrafts } from './parts/drafts';
import { Emblem } from './parts/emblem';
import { ErrorBoundary } from './parts/error_boundary';
import { Help } from './parts/help';
import { LanguageChoice } from './parts/language_choice';
import { LapseQuestion } from './parts/lapse';
import { LinkBanner } from './parts/link';
import { Menu, MenuButton, titleOf } from './parts/menu';
import { LastOutcome } from './parts/outcome';
import { addressParts } from './parts/page_request';
import { Trouble } from './parts/trouble';
import { mayDiscard } from './parts/unsaved';
import { Passphrase } from './parts/vault';
import { Warnings } from './parts/warnings';
import { useMenuCounts } from './queue/counts';
import { t } from './words';

// Those of profiles, and of log-ins. A clerk has the profile's role, too.
type Role = About['role'] | 'clerk' | 'supervisor' | 'office_auditor';

function rolesOf({ role, login_needed, user }: About): Role[] {
  if (login_needed) return [];
  if (user?.role === 'auditor') return ['office_auditor'];
  return !user ? [role] : user.supervisor ? [role, 'clerk', 'supervisor'] : [role, 'clerk'];
}

const LOOK_AT_SESSION_MS = 20_000;

interface Page {
  name: string;
  roles: Role[];
  Content: (props: { about: About }) => preact.JSX.Element;
}

// In the order of the menu. The first one that fits the role is shown first.
const PAGES: Page[] = [
  { name: 'ledger', roles: ['auditor'], Content: Ledger },
  { name: 'entries', roles: ['auditor'], Content: Entries },
  { name: 'attestation', roles: ['auditor'], Content: Attestation },
  { name: 'journal', roles: ['auditor'], Content: Journal },
  { name: 'network', roles: ['operator'], Content: Network },
  { name: 'start', roles: ['registrar'], Content: Start },
  { name: 'new', roles: ['registrar'], Content: New },
  { name: 'register', roles: ['registrar'], Content: Register },
  { name: 'records', roles: ['registrar'], Content: Records },
  { name: 'notices', roles: ['registrar'], Content: Notices },
  { name: 'approvals', roles: ['clerk'], Content: Start },
  { name: 'supervision', roles: ['supervisor'], Content: Supervision },
  { name: 'permissions', roles: ['registrar'], Content: Permissions },
  { name: 'log', roles: ['office_auditor'], Content: Log },
  { name: 'check', roles: ['verifier', 'registrar', 'auditor', 'operator'], Content: Check },
  { name: 'wallet', roles: ['verifier', 'registrar'], Content: Wallet },
  { name: 'paper', roles: ['verifier', 'registrar'], Content: Paper },
  { name: 'lookup', roles: ['verifier', 'registrar'], Content: Lookup },
  { name: 'list', roles: ['verifier', 'registrar', 'auditor'], Content: List },
  { name: 'show', roles: ['registrar', 'verifier', 'auditor', 'operator'], Content: Show },
  { name: 'letterhead', roles: ['registrar'], Content: Letterhead },
  { name: 'passphrase', roles: ['clerk', 'office_auditor'], Content: OwnPassphrase },
  { name: 'health', roles: ['verifier', 'registrar', 'auditor', 'operator'], Content: Health },
];

async function leaveDesk(): Promise<void> {
  await sendDrafts();
  if (mayDiscard('login.discards')) await logOut();
}

function Desk() {
  const [me, setMe] = useState<About>();
  const [error, setError] = useState<DeskError>();
  // Each visit draws its page afresh, and the page reads the rest of the address then.
  const [{ shown, visit }, setPlace] = useState({ shown: addressParts()[0], visit: 0 });
  const [menuIsOpen, setMenuIsOpen] = useState(false);

  useEffect(() => {
    const named = Promise.allSettled([agencies().then(knowAgencies), countryCodes().then(knowCountries)]); // Without names, codes will do.
    Promise.all([comeFromProvider().catch(setError).then(about), named]).then(([now]) => setMe(now), setError);
    const follow = () => {
      setPlace((before) => ({ shown: addressParts()[0], visit: before.visit + 1 }));
      scrollTo(0, 0);
    };
    addEventListener('hashchange', follow);
    return () => removeEventListener('hashchange', follow);
  }, []);

  // A screen that was left alone shows no record after its session has ended.
  useEffect(() => {
    if (!me?.user) return;
    const look = () => about().then((now) => now.login_needed && beginAnew(), () => {}); // the desk may be closed
    const timer = setInterval(look, LOOK_AT_SESSION_MS);
    return () => clearInterval(timer);
  }, [me]);

  const pages = PAGES.filter((page) => me && rolesOf(me).some((role) => page.roles.includes(role)) && (page.name !== 'wallet' || me.has_wallet_front));
  const page = pages.find(({ name }) => name === shown) ?? pages[0];
  const hasOffice = pages.some(({ name }) => name === 'start');
  const counts = useMenuCounts(hasOffice, page?.name, visit);
  useEffect(() => {
    if (page) document.title = `${titleOf(page.name)} · Symbolon`;
  }, [page]);

  return (
    <>
      <a class="skip" href="#main" onClick={(e) => (e.preventDefault(), document.querySelector('main')?.focus())}>
        {t('skip')}
      </a>
      <header class={page && !menuIsOpen ? 'desk folded' : 'desk'}>
        <strong class="brand">
          <Emblem hasLetterhead={hasOffice} /> Symbolon
        </strong>
        <span class="agency">{me && <bdi>{agencyName(me.agency)}</bdi>}</span>
        {me?.user && (
          <span class="user">
            <span>
              <bdi>{me.user.name}</bdi>
              {me.user.office && ' · '}
              <bdi>{me.user.office?.name}</bdi>
            </span>
            <button type="button" onClick={() => leaveDesk().catch(setError)}>
              {t('login.out')}
            </button>
          </span>
        )}
        {me && <Help page={page?.name ?? 'login'} />}
        <LanguageChoice may={() => mayDiscard('language.discards')} before={(code) => remember(code).catch(() => {}) /* the desk may be closed */} />
        {page && <MenuButton open={menuIsOpen} onToggle={() => setMenuIsOpen(!menuIsOpen)} />}
      </header>
      <div class="frame">
        {page && <Menu names={pages.map(({ name }) => name)} current={page.name} counts={counts} open={menuIsOpen} onChosen={() => setMenuIsOpen(false)} />}
        <main id="main" tabIndex={-1}>
          {me?.training && <p class="training">{t('training')}</p>}
          {me && <CertificateBanner about={me} />}
          {error && <Trouble error={error} withDetail={error.reason === 'not_admitted'} />}
          {me?.login_needed && <Login hasProvider={me.has_provider} onDone={() => about().then((now) => (setError(undefined), setMe(now)))} />}
          {me && page && ['check', 'list', 'lookup', 'paper', 'wallet'].includes(page.name) && <LinkBanner first={me.link} />}
          <Warnings />
          {hasOffice && <Passphrase />}
          <LapseQuestion />
          {me && page && (
            <ErrorBoundary key={visit} title={titleOf(page.name)}>
              <LastOutcome />
              <page.Content about={me} />
            </ErrorBoundary>
          )}
        </main>
      </div>
    </>
  );
}

render(<Desk />, document.body);
