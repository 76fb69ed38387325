// English rejection messages are written once, where they are declared, so pages and the API say the same thing.
import { declaredRejections } from '#kernel';

/** Overrides for rejections whose API message mentions HTTP headers, which users of the pages never see. */
const ON_PAGES: Readonly<Record<string, string>> = {
  IdempotencyKeyReused:
    'You have already sent this form with other details. Is this another one? Then send the form again. The first one stays as it is.',
  IdempotencyKeyRequired: 'Part of this form did not arrive. Reload the page and try again.',
  InvalidIdempotencyKey: 'This form arrived damaged. Reload the page and try again.',
  OutcomeUnknown:
    'The service cannot tell yet whether this was saved. Send the same form again. It will not be done twice.',
  StreamChanged:
    'This was changed after you opened the form, by somebody else or in another tab. Your version has not been saved yet.',
};

export function refusals(name: string): string | undefined {
  const declaration = declaredRejections().get(name);
  if (!declaration) return undefined;
  const [, reason, rule] = declaration;
  return ON_PAGES[name] ?? `${reason.charAt(0).toUpperCase()}${reason.slice(1)}. ${rule.replaceAll('`', '')}`;
}
