// The reader's tasks that come from importing a register, or from adding a member by name.
import type { JoinableTask } from '#web/task.ts';
import type { ReadTasks } from '#web/provide-tasks.ts';
import { nameBeingAdded } from './by-name.page.tsx';

export const registerTasks: ReadTasks = (visit, { imports }) =>
  imports.map(({ import: id, persons }): JoinableTask => {
    const { today, register } = visit.words;
    const path = `/register/imports/${id}`;
    const task = { kind: 'imports', urgency: 'normal', href: `${path}/persons` } as const;
    const name = nameBeingAdded(visit);
    if (name === undefined)
      return { ...task, title: today.waits.imports.title({ count: persons }), action: today.waits.imports.act };
    const steward = visit.capitalisedName(visit.people.import.get(id)?.by[0] ?? '');
    const { task: title, confirm: action } = register.byName;
    return { ...task, title: title({ steward, name }), action, sends: { action: `${path}/confirmation` } };
  });
