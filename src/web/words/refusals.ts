// English rejection messages are written once, where they are declared, so pages and the API say the same thing.
import { declaredRejections } from '#kernel';
import { readCatalogue, type Catalogue, type Language } from '#messages';

/** Gives the text of a rejection by its name. */
export type Refusals = (name: string) => string | undefined;

const SEND_IT_AGAIN = 'Send the same form again in a moment. It will not be done twice.';

/** Overrides for rejections whose API message mentions HTTP headers, which users of the pages never see. */
const ON_PAGES: Readonly<Record<string, string>> = {
  IdempotencyKeyReused:
    'You have already sent this form with different details. If you mean to make a second entry, send it again. The first one stays as it is.',
  BallotAlreadyReceived: 'Your ballot has already arrived. To change it, reload the page and vote again.',
  IdempotencyKeyRequired: 'Part of this form did not arrive. Reload the page and try again.',
  InvalidIdempotencyKey: 'This form arrived damaged. Reload the page and try again.',
  LogUnavailable: `The service cannot save anything right now. ${SEND_IT_AGAIN} If it keeps happening, tell whoever runs the service.`,
  OutcomeUnknown: `The service cannot tell yet whether this was saved. ${SEND_IT_AGAIN}`,
  TooMuchContention: `The service is handling too many requests like this at once. ${SEND_IT_AGAIN}`,
  StreamChanged:
    'This was changed after you opened the form, by somebody else or in another tab. Your version has not been saved yet.',
};

function inEnglish(name: string): string | undefined {
  const declaration = declaredRejections().get(name);
  if (!declaration) return undefined;
  const [, reason, rule] = declaration;
  return ON_PAGES[name] ?? `${reason.charAt(0).toUpperCase()}${reason.slice(1)}. ${rule.replaceAll('`', '')}`;
}

const keyOf = (name: string): string => `refusals.${name}`;

export function refusalsIn(language: Language): Refusals {
  const read = () => new Map(Object.entries(readCatalogue(language)).filter(([key]) => key.startsWith(keyOf(''))));
  let translated: ReadonlyMap<string, string> | undefined;
  return (name) => (translated ??= read()).get(keyOf(name)) ?? inEnglish(name);
}

/** The English of every rejection that the loaded modules have declared, by its key in the catalogues. */
export const declaredRefusals = (): Catalogue =>
  Object.fromEntries([...declaredRejections().keys()].map((name) => [keyOf(name), inEnglish(name) ?? '']));
