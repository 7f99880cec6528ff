// Help for the present page. It is among the page's own words, so it needs no internet.
import { useState } from 'preact/hooks';
import { t, word } from '../words';
import { Action, closeDialog, Dialog } from './actions';

export function Help({ page }: { page: string }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" aria-haspopup="dialog" onClick={() => setOpen(true)}>
        {t('help')}
      </button>
      {isOpen && (
        <Dialog title={t('help')} onClose={() => setOpen(false)}>
          <ul class="help">
            {word('help', page)
              .split('\n')
              .map((line) => (
                <li key={line}>{line}</li>
              ))}
          </ul>
          <Action label={t('help.close')} onClick={closeDialog} />
        </Dialog>
      )}
    </>
  );
}
