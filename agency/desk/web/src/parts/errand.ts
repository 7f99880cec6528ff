// What the start page asks another page to open. It is in no address, and so in no history.
interface Errands {
  register: { refused: number; name: string };
  new: { refused: number; type: string };
  records: { attestation: number };
}

const open: Partial<Errands> = {};

/** Goes to the page, which then takes the errand. */
export function sendTo<Page extends keyof Errands>(page: Page, errand: Errands[Page]): void {
  open[page] = errand;
  location.hash = page;
}

export function takeErrand<Page extends keyof Errands>(page: Page): Errands[Page] | undefined {
  const errand = open[page] as Errands[Page] | undefined;
  open[page] = undefined;
  return errand;
}
