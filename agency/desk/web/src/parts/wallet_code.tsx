// The QR code that a wallet scans, while the page asks every second whether it has come.
import type { ComponentChildren } from 'preact';
import { useEffect, useMemo } from 'preact/hooks';
import { renderSVG } from 'uqr';
import type { DeskError, Json } from '../desk';
import { t } from '../words';
import { Heading } from './heading';

/** As `records offer` and `verify --wallet` give it. */
export interface Invitation {
  url: string;
  tx_code?: string;
  ticket: string;
  until: string;
}

const ASK_EVERY_MS = 1000;

interface Props {
  invitation: Invitation;
  title: string;
  children: ComponentChildren;
  /** Runs the command with the ticket, and gives its last object. */
  step: (ticket: string) => Promise<Json>;
  onDone: (answer: Json) => void;
  onFail: (error: Error) => void;
  onCancel: () => void;
}

export function WalletCode({ invitation, title, children, step, onDone, onFail, onCancel }: Props) {
  const picture = useMemo(() => 'data:image/svg+xml,' + encodeURIComponent(renderSVG(invitation.url, { ecc: 'L', border: 4 })), [invitation]);
  useEffect(() => {
    let over = false;
    const ask = async () => {
      if (over) return;
      try {
        const answer = await step(invitation.ticket);
        if (!answer.waits) return over || onDone(answer);
      } catch (error) {
        const mayPass = ['front_away', 'desk_busy'].includes((error as DeskError).reason) && Date.now() < Date.parse(invitation.until);
        if (!mayPass) return over || onFail(error as Error);
      }
      setTimeout(ask, ASK_EVERY_MS);
    };
    setTimeout(ask, ASK_EVERY_MS);
    return () => void (over = true);
  }, [invitation]);
  return (
    <section class="code">
      <Heading>{title}</Heading>
      <a href={invitation.url}>
        <img src={picture} alt={t('wallet.picture')} />
      </a>
      <div>
        {children}
        <p role="status" class="hint">
          {t('wallet.waits')}
        </p>
        <button type="button" class="quiet" onClick={onCancel}>
          {t('wallet.cancel')}
        </button>
      </div>
    </section>
  );
}
