// Which commands the pages send. forms.json pins them, so that a lost form does not pass for a command for programs.
import { readFileSync, writeFileSync } from 'node:fs';
import { readSources, SERVICE } from './syntax.ts';

const FILE = new URL('./forms.json', import.meta.url);

export const webSource = [...readSources('web/**/*.{ts,tsx}').values()].join('\n');

/** A page makes a command with `new`, extends its class, or passes that to something such as `@Command`. */
export const hasForm = (command: string): boolean =>
  new RegExp(`new ${command}\\(|extends ${command} |\\w\\(\\s*([\\w.]+,\\s+)*${command}[,)]`).test(webSource);

/** The commands of the API that a page sends too. */
function listCommandsWithForms(): string[] {
  const controllers = [...readSources(`${SERVICE}/**/*.controller.ts`).values()];
  const commands = controllers.flatMap((text) => text.match(/(?<=@Command\()\w+/g) ?? []);
  return [...new Set(commands)].filter(hasForm).toSorted();
}

export const readPinnedForms = (): string[] => JSON.parse(readFileSync(FILE, 'utf8'));

/** Adds to the list, and never takes a command off it. */
export function pinForms(): void {
  const commands = new Set([...readPinnedForms(), ...listCommandsWithForms()]);
  writeFileSync(FILE, `${JSON.stringify([...commands].toSorted(), undefined, 2)}\n`);
}
