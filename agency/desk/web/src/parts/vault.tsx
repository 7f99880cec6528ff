import { useEffect, useRef, useState } from 'preact/hooks';
import { call, callAsJob } from '../call';
import { DeskError, send } from '../desk';
import { t } from '../words';

type Ask = (wrong: boolean) => Promise<string>;
let ask: Ask | undefined;
let file = ''; // with the passphrase; the desk has it until it ends

/** Calls an operation that needs the office's records, and does not ask for their passphrase. */
export const callIfUnlocked: typeof call = (operation, request, options) => call(operation, request, { ...options, passphraseFile: file });

/** Calls an operation that needs the office's records. If they have a passphrase, the page asks for it once. */
export const callWithVault: typeof call = (operation, request, options) => unlocking(() => callIfUnlocked(operation, request, options));
export const jobWithVault: typeof callAsJob = (operation, request, options) => unlocking(() => callAsJob(operation, request, { ...options, passphraseFile: file }));

async function unlocking<T>(work: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await work();
    } catch (error) {
      const { reason } = error as DeskError;
      const wrong = reason === 'wrong_passphrase';
      const needed = wrong || reason === 'passphrase_needed';
      if (wrong) file = '';
      if (!needed || !ask) throw error;
      file = await send(await ask(wrong), 'txt');
    }
  }
}

/** Asks for the vault's passphrase when a call needs it. */
export function Passphrase() {
  const dialog = useRef<HTMLDialogElement>(null);
  const field = useRef<HTMLInputElement>(null);
  const [wrong, setWrong] = useState(false);
  const answer = useRef<{ give: (text: string) => void; refuse: (error: Error) => void }>(undefined);
  useEffect(() => {
    ask = (isWrong) => {
      setWrong(isWrong);
      dialog.current!.showModal();
      return new Promise((give, refuse) => (answer.current = { give, refuse }));
    };
    return () => (ask = undefined);
  }, []);
  return (
    <dialog
      ref={dialog}
      aria-labelledby="passphrase-title"
      onClose={() => {
        const text = field.current!.value;
        field.current!.value = '';
        if (dialog.current!.returnValue === 'open' && text) answer.current?.give(text);
        else answer.current?.refuse(new DeskError(t('vault.closed')));
        dialog.current!.returnValue = '';
      }}
    >
      <form onSubmit={(event) => (event.preventDefault(), dialog.current!.close('open'))}>
        <h2 id="passphrase-title">{t('vault.title')}</h2>
        {wrong && (
          <p class="trouble" role="alert">
            {t('vault.wrong')}
          </p>
        )}
        <label for="passphrase">{t('vault.passphrase')}</label>
        <div class="row">
          <input id="passphrase" type="password" ref={field} autocomplete="off" />
          <button>{t('vault.open')}</button>
        </div>
      </form>
    </dialog>
  );
}
