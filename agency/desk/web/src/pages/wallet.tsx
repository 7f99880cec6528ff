// Asks a wallet for some attributes, and shows the verdict on its answer.
import { useState } from 'preact/hooks';
import { call, type RequestOf } from '../call';
import type { Json } from '../desk';
import { useAttempt } from '../parts/attempt';
import { Attributes } from '../parts/attributes';
import { allSlotsOf, CREDENTIAL_TYPES, labelOf } from '../parts/catalogue';
import { SelectField } from '../parts/select_field';
import { InEnglish } from '../parts/trouble';
import { NextPerson, Origin, Verdict } from '../parts/verdict';
import { type Invitation, WalletCode, WalletTrouble } from '../parts/wallet_code';
import { t, word } from '../words';

const MOST_ASKED = 12;
const USUAL = /^(party_\d_)?((family|given)_name_latin|birth_date|nationality)$|^(over_18_at_issue|(death|marriage)_date)$/;

const askWallet = (request: RequestOf<'verify wallet'>): Promise<Json> => call('verify wallet', { ...request, or_offline: true });

function Result({ result, onNext }: { result: Json; onNext: () => void }) {
  return (
    <section class={`result ${result.answer}`} aria-live="assertive">
      <Verdict result={result} of={result}>
        {result.offline && <p>{t('check.offline')}</p>}
        {result.answer === 'verified' && <p>{t('wallet.signed')}</p>}
        {!result.attributes && result.part && <InEnglish text={result.part} />}
      </Verdict>
      <NextPerson onNext={onNext} />
      {result.attributes && <Attributes type={result.record_type} of={result.attributes} isDisclosure />}
      {result.not_shown?.length > 0 && (
        <div class="folds limits">
          {/* A wallet may hide that a document or a marriage has ended. */}
          <details open={result.answer !== 'verified' || Boolean(result.validity)}>
            <summary>{t('check.only_shown')}</summary>
            <p>{t('wallet.not_shown', { list: result.not_shown.map(labelOf).join(' · ') })}</p>
          </details>
        </div>
      )}
      {result.issuer && <Origin result={result} />}
    </section>
  );
}

export function Wallet() {
  const [type, setType] = useState('birth');
  const [asked, setAsked] = useState<string[]>([]);
  const [invitation, setInvitation] = useState<Invitation>();
  const [result, setResult] = useState<Json>();
  const { busy, error, setError, attempt } = useAttempt();

  if (result) return <Result result={result} onNext={() => setResult(undefined)} />;
  if (invitation) {
    return (
      <WalletCode
        invitation={invitation}
        title={t('wallet.scan')}
        step={(ticket) => askWallet({ ticket })}
        onDone={(answer) => (setInvitation(undefined), setResult(answer))}
        onFail={(e) => (setInvitation(undefined), setError(e))}
        onCancel={() => setInvitation(undefined)}
      >
        <p>{t('wallet.asked', { list: asked.map(labelOf).join(' · ') })}</p>
      </WalletCode>
    );
  }
  const names = allSlotsOf(type).flatMap((slot) => (slot.type === 'bytes' ? [] : [slot.name]));
  const tick = (name: string) => (
    <label key={name}>
      <input
        type="checkbox"
        checked={asked.includes(name)}
        disabled={asked.length === MOST_ASKED && !asked.includes(name)}
        onChange={(e) => setAsked(names.filter((one) => (one === name ? e.currentTarget.checked : asked.includes(one))))}
      />
      <span>{labelOf(name)}</span>
    </label>
  );
  const others = names.filter((name) => !USUAL.test(name));
  return (
    <section aria-busy={busy}>
      <h1>{t('wallet.title')}</h1>
      <p>{t('wallet.how')}</p>
      {error && <WalletTrouble error={error} />}
      <form
        onSubmit={(event) => {
          event.preventDefault();
          void attempt(async () => setInvitation(await askWallet({ type, ask: asked })));
        }}
      >
        <SelectField id="type" label={t('wallet.type')} value={type} choices={CREDENTIAL_TYPES.map((one) => [one, word('type', one)])} onChoose={(one) => (setType(one), setAsked([]))} />
        <fieldset class="ticks bare">
          <legend>{t('wallet.what')}</legend>
          {names.filter((name) => USUAL.test(name)).map(tick)}
          <details open={others.some((name) => asked.includes(name)) || undefined}>
            <summary>{t('wallet.more')}</summary>
            {others.map(tick)}
          </details>
        </fieldset>
        <button disabled={busy || asked.length === 0}>{t('wallet.ask')}</button>
      </form>
    </section>
  );
}
