import { useState } from 'preact/hooks';
import { type About, newFile, read, run, send } from '../desk';
import { Camera } from '../parts/camera';
import { firstCode, type Paper, papersInFile } from '../parts/codes';
import { asDots, type Choice, Choose, type Code, hasSeveral, type Held, isHoldersFile, NO_CHOICE, Ready, WhichCertificate } from '../parts/show_part';
import { Trouble } from '../parts/trouble';
import { t } from '../words';

interface HeldFile extends Held {
  file: string;
}

async function open(text: string): Promise<HeldFile> {
  const file = await send(text, 'txt');
  const { objects } = await run({ command: 'present', words: [file] });
  return { file, isFile: isHoldersFile(text), ...objects[0] };
}

async function makeCode(file: string, { names, withholdsEnd }: Choice): Promise<Code> {
  const qr = newFile('svg');
  const make = async (offline: boolean) => {
    const options = { disclose: names.join(','), 'withhold-end': withholdsEnd, offline, qr, out: newFile('txt') };
    return (await run({ command: 'present', words: [file], options })).objects[0];
  };
  // With what the nodes have signed about its status, as on a printed certificate. It may be too much for one code, and
  // the network may be away.
  const { disclosed, status } = await make(true).catch(() => make(false));
  return { names: disclosed, picture: await asDots(await (await read(qr)).text()), status };
}

function Open({ busy, onPapers }: { busy: boolean; onPapers: (papers: Promise<Paper[]>) => void }) {
  const [camera, setCamera] = useState(false);
  const openFile = (file: File | undefined) => file && onPapers(papersInFile(file));
  return (
    <section
      onDragOver={(event) => event.preventDefault()}
      onDrop={(event) => {
        event.preventDefault();
        openFile(event.dataTransfer?.files[0]);
      }}
    >
      <h1>{t('show.title')}</h1>
      <p>{t('show.how')}</p>
      {camera && <Camera onCode={(code) => (setCamera(false), onPapers(Promise.resolve([{ from: '', code }])))} />}
      <div class="choices">
        <label class="button">
          {t('show.open')}
          <input type="file" accept=".json,.txt,.pdf,image/*" disabled={busy} onChange={(e) => openFile(e.currentTarget.files?.[0])} />
        </label>
        <button type="button" class="quiet" onClick={() => setCamera(!camera)}>
          {t(camera ? 'close' : 'check.camera')}
        </button>
      </div>
      <p class="hint">{t('show.stays')}</p>
    </section>
  );
}

export function Show(_: { about: About }) {
  const [several, setSeveral] = useState<Paper[]>();
  const [held, setHeld] = useState<HeldFile>();
  const [code, setCode] = useState<Code>();
  const [before, setBefore] = useState(NO_CHOICE);
  const [error, setError] = useState<Error>();
  const [busy, setBusy] = useState(false);

  const work = async (what: () => Promise<void>) => {
    setError(undefined);
    setBusy(true);
    await what().catch(setError);
    setBusy(false);
  };
  const openPapers = (found: Promise<Paper[]>) =>
    work(async () => {
      const papers = await found;
      if (hasSeveral(papers)) setSeveral(papers);
      else setHeld(await open(firstCode(papers)));
    });
  const openOne = (text: string) => {
    setSeveral(undefined);
    return work(async () => setHeld(await open(text)));
  };
  const choose = (choice: Choice) =>
    work(async () => {
      setBefore(choice);
      setCode(await makeCode(held!.file, choice));
    });
  const next = () => {
    setHeld(undefined);
    setCode(undefined);
    setBefore(NO_CHOICE);
  };

  return (
    <div aria-busy={busy}>
      {error && <Trouble error={error} />}
      {several ? (
        <WhichCertificate papers={several} onOpen={openOne} />
      ) : !held ? (
        <Open busy={busy} onPapers={openPapers} />
      ) : code ? (
        <Ready held={held} code={code} onOther={() => setCode(undefined)} onNext={next} />
      ) : (
        <Choose held={held} before={before} busy={busy} onChosen={choose} />
      )}
      <p role="status">{busy ? t('show.busy') : ''}</p>
    </div>
  );
}
