// What one page asks another to open. It is in no address, and so in no history.
interface PageRequests {
  register: { refused: number; name: string };
  new: { refused: number; type: string } | { form: string };
  notices: { death: number };
}

const open: Partial<PageRequests> = {};

/** Goes to the page, which then takes the request. */
export function sendTo<Page extends keyof PageRequests>(page: Page, requested: PageRequests[Page]): void {
  open[page] = requested;
  location.hash = page;
}

/** A record's address has only its attestation number, which says nothing about the person. */
export const openRecord = (attestation: number) => void (location.hash = `records/${attestation}`);

export function takePageRequest<Page extends keyof PageRequests>(page: Page): PageRequests[Page] | undefined {
  const requested = open[page] as PageRequests[Page] | undefined;
  open[page] = undefined;
  return requested;
}
