// The reader's tasks that come from importing a register, or from adding a member by name.
import type { JoinableTask, ReadTasks } from '#web/task.ts';
import { MAX_NAMES_IN_SENTENCE, nameBeingAdded } from './by-name.page.tsx';

export const registerTasks: ReadTasks = (visit, { imports }) =>
  imports.map(({ import: id, persons }): JoinableTask => {
    const { today, register } = visit.words;
    const path = `/register/imports/${id}`;
    const task = { kind: 'imports', urgency: 'normal', href: `${path}/persons` } as const;
    const name = nameBeingAdded(visit);
    if (name === undefined)
      return { ...task, title: today.waits.imports.title({ count: persons }), action: today.waits.imports.act };
    const steward = visit.capitalisedName(visit.people.import.get(id)?.by[0] ?? '');
    const title = register.byName.task({ steward, name, count: persons });
    // Nobody should confirm names that they have not seen.
    if (persons > MAX_NAMES_IN_SENTENCE) return { ...task, title, action: today.waits.imports.act };
    return { ...task, title, action: register.byName.confirm, sends: { action: `${path}/confirmation` } };
  });
