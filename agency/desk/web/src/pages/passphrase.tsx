// Everybody who has a passphrase changes it here.
import { useState } from 'preact/hooks';
import { call } from '../call';
import { type About, type DeskError, logIn } from '../desk';
import { useAttempt } from '../parts/attempt';
import { sendDrafts } from '../parts/drafts';
import { Trouble } from '../parts/trouble';
import { t } from '../words';

const FIELDS = ['present', 'next', 'again'] as const;

export function OwnPassphrase({ about }: { about: About }) {
  const [isChanged, setChanged] = useState(false);
  const { busy, error, attempt } = useAttempt();
  const submit = (form: HTMLFormElement) =>
    attempt(async () => {
      const [present, next, again] = FIELDS.map((name) => String(new FormData(form).get(name)));
      setChanged(false);
      if (next !== again) throw new Error(t('passphrase.differ'));
      await sendDrafts();
      await call('clerk own-passphrase', { present, next }).catch((e: DeskError) => {
        throw e.reason === 'wrong_login' ? new Error(t('passphrase.wrong')) : e;
      });
      form.reset();
      await logIn(about.user!.name, next); // The change has ended this session, too.
      setChanged(true);
    });
  return (
    <section class="login" aria-busy={busy}>
      <h1>{t('menu.passphrase')}</h1>
      <p>{t('passphrase.how')}</p>
      {error && <Trouble error={error} />}
      <div role="status">{isChanged && <p class="done">{t('passphrase.done')}</p>}</div>
      <form class="stack" onSubmit={(event) => (event.preventDefault(), submit(event.currentTarget))}>
        {FIELDS.map((name) => [
          <label key={`label ${name}`} for={name}>
            {t(`passphrase.${name}`)}
          </label>,
          <input key={name} id={name} name={name} type="password" required autocomplete={name === 'present' ? 'current-password' : 'new-password'} />,
        ])}
        <button disabled={busy}>{t('passphrase.change')}</button>
      </form>
    </section>
  );
}
