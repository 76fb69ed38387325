// Reads a page's form as a browser without script would send it.

const ENTITIES: Readonly<Record<string, string>> = { '&amp;': '&', '&lt;': '<', '&quot;': '"' };
const unescaped = (text = ''): string => text.replace(/&\w+;/g, (entity) => ENTITIES[entity] ?? entity);
const attribute = (tag: string, name: string): string => unescaped(new RegExp(` ${name}="([^"]*)"`).exec(tag)?.[1]);

/** The fields as they stand. */
export function fieldsOn(html: string, action: string): Record<string, string> {
  const form = html.slice(html.indexOf(`method="post" action="${action}"`)).split('</form>', 1)[0] as string;
  const fields: Record<string, string> = {};
  for (const [input] of form.matchAll(/<input [^>]*>/g))
    if (!/type="(checkbox|radio)"/.test(input) || input.includes(' checked'))
      fields[attribute(input, 'name')] =
        input.includes(' checked') && !/ value\b/.test(input) ? 'on' : attribute(input, 'value');
  for (const [, tag = '', value] of form.matchAll(/<textarea([^>]*)>([^<]*)</g))
    fields[attribute(tag, 'name')] = unescaped(value);
  for (const [, tag = '', options = ''] of form.matchAll(/<select([^>]*)>(.*?)<\/select>/gs))
    fields[attribute(tag, 'name')] = attribute(
      /<option[^>]* selected[^>]*>/.exec(options)?.[0] ?? options.split('>', 1)[0] ?? '',
      'value',
    );
  return fields;
}

/** What the first button with this label adds to them, as `edit`. */
export function editOn(html: string, label: string): string {
  const button = [...html.matchAll(/<button([^>]*)>([^<]*)</g)].find(([, , text]) => text === label)?.[1];
  if (button === undefined) throw new Error(`there is no button "${label}"`);
  return attribute(button, 'value');
}
