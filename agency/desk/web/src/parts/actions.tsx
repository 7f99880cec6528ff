// Buttons. An act that cannot be undone is red, and warns before it is carried out.
import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { t } from '../words';

interface ActionProps {
  label: string;
  look?: 'primary' | 'quiet' | 'danger' | 'quiet final';
  disabled?: boolean;
  onClick: () => unknown;
}
export function Action({ label, look = 'quiet', disabled, onClick }: ActionProps) {
  return (
    <button type="button" class={look} disabled={disabled} onClick={() => onClick()}>
      {label}
    </button>
  );
}

export function FinalWarning({ children }: { children: ComponentChildren }) {
  return (
    <div class="final-warning">
      <strong>{t('final.title')}</strong>
      {children}
    </div>
  );
}

/** Opens as soon as it is drawn. Escape closes it, and the focus then returns to where it was. */
export function Dialog({ title, onClose, children }: { title: string; onClose: () => void; children: ComponentChildren }) {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current!.showModal(), []);
  return (
    <dialog ref={dialog} aria-label={title} onClose={onClose}>
      <h2>{title}</h2>
      {children}
    </dialog>
  );
}
export const closeDialog = () => document.querySelector<HTMLDialogElement>('dialog[open]')?.close();

interface FinalActionProps extends ActionProps {
  yes?: string;
  /** A field among the children still needs a value. */
  isIncomplete?: boolean;
  children: ComponentChildren;
}
/** Asks once more. `children` say what will happen. */
export function FinalAction({ label, look = 'quiet final', yes = t('final.yes'), disabled, isIncomplete, onClick, children }: FinalActionProps) {
  const [isAsking, setAsking] = useState(false);
  return (
    <>
      <Action label={label} look={look} disabled={disabled} onClick={() => setAsking(true)} />
      {isAsking && (
        <Dialog title={label} onClose={() => setAsking(false)}>
          <FinalWarning>{children}</FinalWarning>
          <div class="choices">
            <Action label={t('wallet.cancel')} onClick={closeDialog} />
            <Action label={yes} look="danger" disabled={isIncomplete} onClick={() => (closeDialog(), onClick())} />
          </div>
        </Dialog>
      )}
    </>
  );
}

/** Takes an item off a list for good. */
export function Dismiss({ label, onYes }: { label: string; onYes: () => unknown }) {
  return (
    <FinalAction label={label} yes={t('start.dismiss_yes')} onClick={onYes}>
      <p>{t('queue.dismiss_what')}</p>
    </FinalAction>
  );
}
