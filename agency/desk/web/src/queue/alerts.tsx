// What concerns the whole office. Alarms stand above the queue, and reminders below it.
import type { ComponentChildren } from 'preact';
import type { RequestOf } from '../call';
import type { OfficeAlerts } from '../operations';
import { Action, Dismiss } from '../parts/actions';
import { goTo } from '../parts/page_request';
import { ExpiringRecords } from '../parts/retention';
import { InEnglish } from '../parts/trouble';
import { Undecided } from '../parts/undecided';
import { RecordTable } from '../record/record';
import { number, secondsSince, t, time } from '../words';

const BACKUP_IS_OLD_SECONDS = 7 * 86_400;
const isOld = (backup: string | null) => !backup || secondsSince(backup) >= BACKUP_IS_OLD_SECONDS;

function Card({ title, children }: { title: string; children: ComponentChildren }) {
  return (
    <section aria-label={title}>
      <h2>{title}</h2>
      {children}
    </section>
  );
}

function Alarm({ says, detail, children }: { says: string; detail?: string; children?: ComponentChildren }) {
  return (
    <div class="trouble" role="status">
      <p>{says}</p>
      {detail && <InEnglish text={detail} folded />}
      {children}
    </div>
  );
}

export function Alarms({ of, busy, onChange }: { of: OfficeAlerts; busy: boolean; onChange: (changes: RequestOf<'records waiting'>) => void }) {
  const { unsent, columns } = of;
  const lacksBackup = of.has_vault && !of.on_server && isOld(of.last_backup);
  return (
    <>
      {(of.restoring || of.held.length > 0) && <Alarm says={t('start.undecided')} detail="symbolon records waiting" />}
      {of.enter_again.map(({ item, since }) => (
        <Alarm key={item} says={t('start.enter_again', { time: time(since) })}>
          <Action label={t('start.entered_again')} onClick={() => onChange({ dismiss: [item] })} />
        </Alarm>
      ))}
      {of.lists_due && <Alarm says={t('start.lists_due')} detail="symbolon signer lists" />}
      {of.backup_failure && <Alarm says={t('start.backup_failed')} detail={of.backup_failure} />}
      {lacksBackup && !of.backup_failure && <p class="notice brief">{t('start.backup_due')}</p>}
      {of.undecided_count > 0 && <Undecided records={of.undecided} onDecided={() => onChange({})} />}
      {unsent && (
        <Card title={t('start.unsent')}>
          <p>{t('start.unsent_why')}</p>
          {unsent.records.length > 0 && <RecordTable label={t('start.unsent')} records={unsent.records} />}
          {unsent.count > unsent.records.length && <p>{t('approvals.more', { count: number(unsent.count - unsent.records.length) })}</p>}
          {unsent.changes > 0 && <p>{t('start.unsent_changes', { count: number(unsent.changes) })}</p>}
          <Action label={t('start.send')} look="primary" disabled={busy} onClick={() => onChange({ send: true })} />
        </Card>
      )}
      {columns.length > 0 && (
        <Card title={t('start.columns')}>
          <p>{t('start.columns_next')}</p>
          {columns.map((one) => (
            <div key={one.item} class="choices finding">
              <span class="breakable">
                <strong dir="auto">{one.column}</strong> · <bdi>{one.table}</bdi> · {time(one.time)}
              </span>
              <Action label={t('start.table')} onClick={() => goTo('register')} />
              <Dismiss label={t('start.no_status')} onYes={() => onChange({ dismiss: [one.item] })} />
            </div>
          ))}
        </Card>
      )}
    </>
  );
}

export function Reminders({ of: { expiring, has_vault, on_server, last_backup: made } }: { of: OfficeAlerts }) {
  return (
    <>
      {expiring && (
        <Card title={`${t('retention.soon')}: ${number(expiring.count)}${expiring.more ? '+' : ''}`}>
          <p>{t('retention.soon_next', { time: time(expiring.first) })}</p>
          <ExpiringRecords />
        </Card>
      )}
      {has_vault && !on_server && (
        <Card title={t('start.backup')}>
          <p>{made ? time(made) : t('start.no_backup')}</p>
          {isOld(made) && <InEnglish text="symbolon records backup --out FILE" folded />}
        </Card>
      )}
    </>
  );
}
