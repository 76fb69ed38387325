// Turns the JSON of `packTexts` back into texts, in the browser.
import { createFormat } from './format.ts';
import { asMessage } from './message.ts';

export const unpackTexts = <T>(json: string): T =>
  JSON.parse(json, (_, value) =>
    value?.parsed ? asMessage(createFormat(value.parsed, { locale: value.locale })) : value,
  );
