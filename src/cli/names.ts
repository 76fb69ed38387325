// Finds a person by name, reading straight from the log. Safe while the service runs.
import type { PersonEvent, RegisterEvent } from '#community';
import type { Config } from '#app/config.ts';
import { isUuid } from '#kernel';
import { readLogAsOf, wordsOf } from '#runtime';
import { EXIT, Failure } from '#app/failure.ts';
import { openConfiguredLog } from './log.ts';

type Naming = Extract<PersonEvent | RegisterEvent, { type: 'PersonLinked' | 'NameCorrected' | 'MembersEntered' }>;

/**
 * Maps person ids to current names, for everybody who accepted an invitation and was not erased.
 * @param withRegister also include members who were imported from a register
 */
export async function readPersonNames(
  config: Config,
  open: (sealed: string) => string | undefined,
  { withRegister = false } = {},
): Promise<ReadonlyMap<string, string>> {
  const { catalogue } = await import('#registry.ts');
  const reader = openConfiguredLog(config);
  try {
    const head = reader.head().position;
    const types: Naming['type'][] = [
      'PersonLinked',
      'NameCorrected',
      ...(withRegister ? (['MembersEntered'] as const) : []),
    ];
    const names = new Map<string, string>();
    for (const { type, data } of readLogAsOf(reader, catalogue, head).facts<Naming>(types, 0, head)) {
      if (type === 'NameCorrected' && !names.has(data.person)) continue;
      for (const { person, name } of type === 'MembersEntered' ? [...data.members, ...(data.renamed ?? [])] : [data]) {
        const opened = open(name);
        if (opened !== undefined) names.set(person, opened);
      }
    }
    return names;
  } finally {
    reader.close();
  }
}

/** Resolves a name or a person id to exactly one person. @throws Failure NoSuchPerson, SeveralPersons */
export function findPerson(text: string, names: ReadonlyMap<string, string>): string {
  const wanted = wordsOf(text);
  const found = isUuid(text)
    ? [...names.keys()].filter((person) => person === text)
    : [...names].filter(([, name]) => wanted.every((word) => wordsOf(name).includes(word))).map(([person]) => person);
  const [first, ...others] = found;
  if (first === undefined)
    throw new Failure(
      'NoSuchPerson',
      `nobody here is called ${text}: give their name as the list of members shows it, or the PersonId`,
    );
  if (others.length > 0)
    throw new Failure(
      'SeveralPersons',
      `several people are meant, say which one by the PersonId:\n${found.map((person) => `  ${person}  ${names.get(person)}`).join('\n')}`,
      EXIT.usage,
    );
  return first;
}
