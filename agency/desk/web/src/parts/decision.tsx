import { useEffect, useState } from 'preact/hooks';
import { follow, type Job, jobs, type Json, read, run, saveAs, send } from '../desk';
import { number, t } from '../words';
import { agencyInSentence, changeInWords, listOf } from './ledger_words';
import { InEnglish, Trouble } from './trouble';

interface Proposal {
  name: string; // of the file, for the command that signs it
  file: string;
  says: Json;
}

function Signatures({ proposal: { name, says }, maySign }: { proposal: Proposal; maySign: boolean }) {
  return (
    <>
      <p>
        {says.signed_by.length > 0 ? t('decision.signed_by', { agencies: listOf(says.signed_by.map(agencyInSentence)) }) : t('decision.signed_by_nobody')}{' '}
        {says.missing > 0 && t('decision.missing', { count: number(says.missing) })}
      </p>
      {says.missing > 0 && !says.problem && !maySign && (
        <>
          <p>{t('decision.how_to_sign')}</p>
          <code class="command" dir="ltr">
            symbolon member sign {/^[\w.-]+$/.test(name) ? name : `'${name.replace(/'/g, `'\\''`)}'`} --steward steward.toml
          </code>
        </>
      )}
    </>
  );
}

/** The steward reads the exact words, which are English, before signing. */
function Sign({ says, busy, onSign }: { says: Json; busy: boolean; onSign: () => void }) {
  const [hasCompared, setHasCompared] = useState(false);
  return (
    <>
      <p>
        <InEnglish text={[says.says, ...says.warnings].join('. ') + '.'} folded={false} />
      </p>
      <label class="choice">
        <input type="checkbox" checked={hasCompared} onChange={(event) => setHasCompared(event.currentTarget.checked)} /> {t('decision.compared')}
      </label>
      <button type="button" disabled={busy || !hasCompared} onClick={onSign}>
        {t('decision.sign')}
      </button>
    </>
  );
}

/** A proposal in plain words, and the way into the ledger when enough stewards have signed it. */
export function Decision({ maySign, agency }: { maySign: boolean; agency: string }) {
  const [proposal, setProposal] = useState<Proposal>();
  const [busy, setBusy] = useState(false);
  const [done, setDone] = useState<Json>();
  const [error, setError] = useState<Error>();

  const work = async (what: () => Promise<void>) => {
    setError(undefined);
    setDone(undefined);
    setBusy(true);
    await what().catch(setError);
    setBusy(false);
  };
  const finish = (job: Job) => {
    setProposal(undefined);
    setDone({ change: job.about.decision, ...job.objects![0] });
  };

  // It may take minutes until a decision is carried out, and the page may be loaded anew meanwhile.
  useEffect(() => {
    void jobs().then((all) => {
      const running = all.find((job) => job.about?.decision && !job.done);
      if (running) void work(async () => finish(await follow(running)));
    });
  }, []);

  const open = (file: File | undefined) =>
    file &&
    work(async () => {
      setProposal(undefined);
      const sent = await send(file, 'json');
      const { objects } = await run({ command: 'member show', words: [sent] });
      setProposal({ name: file.name, file: sent, says: objects[0] });
    });
  // The signed file goes on to the next steward.
  const sign = ({ name, file }: Proposal) =>
    work(async () => {
      await run({ command: 'member sign', words: [file], options: { yes: true } });
      saveAs(await read(file), name);
      const { objects } = await run({ command: 'member show', words: [file] });
      setProposal({ name, file, says: objects[0] });
    });
  const submit = ({ file, says }: Proposal) =>
    work(async () => finish(await run({ command: 'member submit', words: [file], about: { decision: changeInWords(says.action) } })));

  const says = proposal?.says;
  return (
    <section
      aria-busy={busy}
      onDragOver={(event) => event.preventDefault()}
      onDrop={(event) => {
        event.preventDefault();
        void open(event.dataTransfer?.files[0]);
      }}
    >
      <h2>{t('decision.title')}</h2>
      <p>{t('decision.how')}</p>
      <label class="button">
        {t('decision.open')}
        <input
          type="file"
          disabled={busy}
          onChange={(event) => {
            void open(event.currentTarget.files?.[0]);
            event.currentTarget.value = ''; // the same file again, when one more steward has signed it
          }}
        />
      </label>
      <div role="status">
        {busy && <p>{t('decision.busy')}</p>}
        {done && (
          <p>
            <strong>{done.change}</strong> {done.carried_out ? t('decision.carried_out') : t('decision.waits')}
          </p>
        )}
        {done?.waits_for && <InEnglish text={done.waits_for} />}
        {proposal && says && (
          <>
            <h3>{changeInWords(says.action)}</h3>
            {says.action.details && <InEnglish text={says.action.details} />}
            {says.action.kind === 'tolerance' && says.warnings.length > 0 && <InEnglish text={`${says.warnings.join('. ')}.`} />}
            <Signatures proposal={proposal} maySign={maySign} />
            {says.agencies_losing_their_vote.map((agency: string) => (
              <p class="trouble" key={agency}>
                {t('decision.loses_vote', { agency: agencyInSentence(agency) })}
              </p>
            ))}
            {says.problem && <p class="trouble">{t('decision.impossible')}</p>}
            {says.problem && <InEnglish text={says.problem} />}
          </>
        )}
      </div>
      {proposal && maySign && !says.problem && !says.signed_by.includes(agency) && <Sign key={proposal.file} says={says} busy={busy} onSign={() => sign(proposal)} />}
      {proposal && says && !says.problem && says.missing === 0 && (
        <button type="button" disabled={busy} onClick={() => submit(proposal)}>
          {t('decision.submit')}
        </button>
      )}
      {error && <Trouble error={error} />}
    </section>
  );
}
