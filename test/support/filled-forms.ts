// Finds the forms of a page, and fills them in as somebody would who only wants to get through.
import { decodeEntities } from './plain-browser.ts';

type Entry = [name: string, value: string];

export interface FilledForm {
  readonly method: string;
  readonly action: string;
  readonly fields: Entry[];
}

/** What to type into empty fields. */
export interface Answers {
  /** For required dates. */
  readonly day: string;
  readonly byName: Readonly<Record<string, string>>;
}

function attribute(tag: string, name: string): string | undefined {
  const found = new RegExp(`^<[^>]*?\\s${name}(?:="([^"]*)"|(?=[\\s/>]))`).exec(tag);
  return found ? decodeEntities(found[1] ?? '') : undefined;
}

const has = (tag: string, name: string): boolean => attribute(tag, name) !== undefined;

function chooseOption(select: string): string {
  const options = (select.match(/<option[^>]*>/g) ?? []).filter((one) => attribute(one, 'value'));
  return attribute(options.find((one) => has(one, 'selected')) ?? options[0] ?? '', 'value') ?? '';
}

function typeInto(field: string, { day, byName }: Answers): string {
  const known = byName[attribute(field, 'name') ?? ''];
  if (known !== undefined) return known;
  const type = attribute(field, 'type') ?? '';
  if (type === 'email') return 'somebody@example.org';
  if (!has(field, 'required')) return '';
  if (type === 'number' || has(field, 'inputmode')) return '1';
  return { date: day, 'datetime-local': `${day}T12:00`, time: '12:00' }[type] ?? 'Some words';
}

function fillIn(form: string, answers: Answers): Entry[] {
  const fields = form.match(/<input[^>]*>|<select.*?<\/select>|<textarea.*?<\/textarea>/gs) ?? [];
  const isTicked = (box: string): boolean => {
    const group = fields.filter((one) => attribute(one, 'name') === attribute(box, 'name'));
    return has(box, 'checked') || box === (group.find((one) => has(one, 'checked')) ?? group[0]);
  };
  return fields.flatMap((field): Entry[] => {
    const name = attribute(field, 'name');
    const type = attribute(field, 'type') ?? '';
    if (name === undefined || type === 'file' || has(field, 'disabled')) return [];
    if (['radio', 'checkbox'].includes(type)) return isTicked(field) ? [[name, attribute(field, 'value') ?? 'on']] : [];
    if (field.startsWith('<select')) return [[name, chooseOption(field)]];
    const given = attribute(field, 'value') ?? decodeEntities(field.replace(/<[^>]*>/g, ''));
    return [[name, given || typeInto(field, answers)]];
  });
}

/** One for each button, because a button can have its own value or address. */
export function fillFormsIn(html: string, path: string, answers: Answers): FilledForm[] {
  return (html.match(/<form.*?<\/form>/gs) ?? []).flatMap((form) =>
    (form.match(/<button(?![^>]*type="button")[^>]*>/g) ?? ['']).map((button) => {
      const name = attribute(button, 'name');
      const pressed: Entry[] = name === undefined ? [] : [[name, attribute(button, 'value') ?? '']];
      return {
        method: attribute(button, 'formmethod') ?? attribute(form, 'method') ?? 'get',
        action: (attribute(button, 'formaction') ?? attribute(form, 'action') ?? path).replace(/#.*/, '') || path,
        fields: [...fillIn(form, answers), ...pressed],
      };
    }),
  );
}
