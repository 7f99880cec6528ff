// The QR code that a wallet scans, while the page asks every second whether it has come, and shows what has gone wrong so far.
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { renderSVG } from 'uqr';
import { DeskError, type Json } from '../desk';
import { t } from '../words';
import { Heading } from './heading';
import { Trouble } from './trouble';

/** As `records offer` and `verify --wallet` give it. */
export interface Invitation {
  url: string;
  tx_code?: string;
  ticket: string;
  until: string;
}

const ASK_EVERY_MS = 1000;

/** A code that has expired after a problem must not say that no wallet came, and keeps the cause. */
const endOf = (error: DeskError, problem?: DeskError) => (error.reason === 'wallet_expired' && problem ? new DeskError(error.message, error.code, 'wallet_unfinished') : error);

/** Why a wallet has failed, with the cause in English where the page's own sentence leaves that open. */
export function WalletTrouble({ error, mayPass }: { error: Error; mayPass?: boolean }) {
  const withDetail = ['wallet_refused', 'wallet_declined', 'wallet_expired', 'wallet_unfinished'].includes((error as DeskError).reason);
  return <Trouble error={error} withDetail={withDetail} mayPass={mayPass} />;
}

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
  const [problem, setProblem] = useState<DeskError>();
  // The clean-up of useEffect waits for the next paint, and an answer could arrive after the clerk has cancelled.
  useLayoutEffect(() => {
    let over = false;
    let latest: DeskError | undefined;
    const ask = async () => {
      if (over) return;
      try {
        const answer = await step(invitation.ticket);
        if (!answer.waits) return over || onDone(answer);
        const now = answer.problem ? new DeskError(answer.problem_text, 'FAILED_PRECONDITION', answer.problem) : undefined;
        latest = now ?? latest;
        setProblem(now);
      } catch (error) {
        const mayPass = ['front_away', 'desk_busy'].includes((error as DeskError).reason) && Date.now() < Date.parse(invitation.until);
        if (!mayPass) return over || onFail(endOf(error as DeskError, latest));
      }
      setTimeout(ask, ASK_EVERY_MS);
    };
    setTimeout(ask, ASK_EVERY_MS);
    return () => void (over = true);
  }, [invitation]);
  return (
    <section class="code">
      <Heading>{title}</Heading>
      {problem && <WalletTrouble error={problem} mayPass />}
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
