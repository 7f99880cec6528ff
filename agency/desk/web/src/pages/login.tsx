import { goToProvider, hasSessionEnded, logIn } from '../desk';
import { useAttempt } from '../parts/attempt';
import { Trouble } from '../parts/trouble';
import { t } from '../words';

export function Login({ hasProvider, onDone }: { hasProvider: boolean; onDone: () => Promise<void> }) {
  const { busy, error, attempt } = useAttempt();
  const submit = (form: HTMLFormElement) =>
    attempt(async () => {
      const typed = new FormData(form);
      form.querySelector<HTMLInputElement>('[type=password]')!.value = '';
      await logIn(String(typed.get('name')).trim(), String(typed.get('passphrase')));
      await onDone();
    });
  const form = (
    <form class="stack" onSubmit={(event) => (event.preventDefault(), submit(event.currentTarget))}>
      <label for="name">{t('login.name')}</label>
      <input id="name" name="name" required autocomplete="username" autocapitalize="none" dir="auto" />
      <label for="own-passphrase">{t('login.passphrase')}</label>
      <input id="own-passphrase" name="passphrase" type="password" required autocomplete="current-password" />
      <button disabled={busy}>{t('login.title')}</button>
    </form>
  );
  return (
    <section class="login" aria-busy={busy}>
      <h1>{t('login.title')}</h1>
      {hasSessionEnded && <p class="notice">{t('login.ended')}</p>}
      <p>{t('login.why')}</p>
      {error && <Trouble error={error} />}
      {hasProvider ? (
        <>
          <div class="stack">
            <button type="button" disabled={busy} onClick={() => attempt(goToProvider)}>
              {t('login.provider')}
            </button>
          </div>
          <details>
            <summary>{t('login.by_passphrase')}</summary>
            {form}
          </details>
        </>
      ) : (
        form
      )}
    </section>
  );
}
