import { useEffect, useState } from 'preact/hooks';
import { newFile, read } from '../desk';
import { callIfUnlocked } from './vault';

async function emblemAddress(): Promise<string | undefined> {
  const out = newFile('png');
  const { emblem } = await callIfUnlocked('records letterhead', { emblem_out: out });
  return emblem ? URL.createObjectURL(await read(out, 'image/png')) : undefined;
}

/** Shows the emblem of the office's letterhead, or else the two halves of a tally. */
export function Emblem({ hasLetterhead }: { hasLetterhead: boolean }) {
  const [address, setAddress] = useState<string>();
  useEffect(() => void (hasLetterhead && emblemAddress().then(setAddress, () => {})), [hasLetterhead]); // The vault may be locked.
  if (address) return <img class="emblem" src={address} alt="" />;
  return (
    <svg class="emblem" viewBox="0 0 32 32" aria-hidden="true">
      <circle cx="16" cy="16" r="13" fill="#1d4e89" />
      <path d="M17 2l-4 9 6 5-6 5 3 9" fill="none" stroke="#fff" stroke-width="2.5" />
    </svg>
  );
}
