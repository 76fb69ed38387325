// Why another service could not be read. None of these is this service's fault, so none is a 5xx.
import { defineRejections } from '#kernel';

export const outboundRejections = defineRejections({
  NotAWebAddress: [422, 'this is not a web address', 'Copy it from your browser’s address bar.'],
  AddressNotPublic: [
    422,
    'this is not a public HTTPS address',
    'Check it. Only whoever runs this service can allow a private address, with --private-neighbours.',
  ],
  SiteNotReached: [422, 'the other site did not answer', 'Check the address, or try again later.'],
  SiteRedirects: [
    422,
    'this address redirects to another one',
    'Open it in your browser, and copy the address that you end up at.',
  ],
  SiteSentTooMuch: [422, 'the other site sent far more than expected', 'Check the address.'],
  SiteNotUnderstood: [
    422,
    'the other site did not answer as a Biolithic community would',
    'Check the address. If it is right, try again later.',
  ],
  ExampleContactsNobody: [
    422,
    'the example and practice copies never contact other sites',
    'Try this in a community of your own.',
  ],
});

/** For `@Rejects` on a route that reads another service. */
export const OUTBOUND_REJECTIONS = Object.keys(outboundRejections) as readonly (keyof typeof outboundRejections)[];
