import { useEffect, useState } from 'preact/hooks';
import { about, DeskError, importSnapshot, type Link, send } from '../desk';
import { number, t, time } from '../words';
import { explain, InEnglish, Trouble } from './trouble';

const LOOK_AT_LINK_MS = 3_000;

/** The two files of a folder that `symbolon sync` has written. The folder's other files may be chosen with them. */
async function importFiles(files: File[]): Promise<void> {
  const [trust, snapshot] = ['trust.json', 'status.snapshot'].map((ending) => files.find(({ name }) => name.endsWith(ending)));
  if (!trust || !snapshot) throw new Error(t('link.both'));
  try {
    await importSnapshot(await send(trust, 'json'), await send(snapshot, 'snapshot'));
  } catch (error) {
    const { code, reason } = error as DeskError;
    throw reason || ['closed', 'locked'].includes(code) ? error : new Error(t('link.damaged'));
  }
}

/** Says since when the desk has no network, how old its knowledge is, and how far a long sync has come. Nothing while all is well. */
export function LinkBanner({ first }: { first: Link }) {
  const [link, setLink] = useState(first);
  const [error, setError] = useState<Error>();
  const look = () =>
    about().then(
      (now) => setLink(now.link),
      () => {}, // the desk may be closed
    );
  useEffect(() => {
    const timer = setInterval(look, LOOK_AT_LINK_MS);
    return () => clearInterval(timer);
  }, []);

  const choose = async (input: HTMLInputElement) => {
    setError(undefined);
    await importFiles([...input.files!]).catch(setError);
    input.value = '';
    await look();
  };

  if (link.segments > 1) {
    return (
      <div class="trouble later">
        <label for="sync">{t('link.syncing', { done: number(link.segments_done), all: number(link.segments) })}</label>
        <progress id="sync" value={link.segments_done} max={link.segments} />
      </div>
    );
  }
  if (!link.offline && !link.problem) return null;
  const problem = link.problem && explain(new DeskError(link.problem, link.problem_code)).sentence;
  const since = link.offline_since ? t('link.since', { time: time(link.offline_since) }) : t('link.offline');
  return (
    <div class="link trouble later">
      <div role="status">
        <strong>{link.offline ? since : t('link.problem')}</strong>{' '}
        {link.snapshot_as_of ? t('link.known', { time: time(link.snapshot_as_of) }) : t('link.unknown')} {link.offline && link.too_old && t('link.too_old')}
        {problem && <span class="hint">{problem}</span>}
        {problem && <InEnglish text={link.problem} />}
      </div>
      <label class="button quiet">
        {t('link.import')}
        <input type="file" multiple onChange={(event) => choose(event.currentTarget)} />
      </label>
      {error && <Trouble error={error} />}
    </div>
  );
}
