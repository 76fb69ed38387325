// Shows a material's former names, and any new name that awaits a second steward.
import type { CustodyTables, MaterialRow } from '#custody';
import { PostForm } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';
import { readsCommunity } from '#kernel';

interface Props {
  readonly visit: Visit;
  readonly tables: CustodyTables;
  readonly row: Pick<MaterialRow, 'key' | 'name' | 'formerNames'>;
}

function ProposedName({ visit, tables, row }: Props) {
  const { viewer, words } = visit;
  const { names } = words.custody;
  const proposed = readsCommunity(viewer) ? tables.renaming.get(row.key) : undefined;
  if (!proposed) return null;
  return (
    <>
      <p class="wait">{names.proposed({ who: visit.name(proposed.by), oldName: row.name, newName: proposed.name })}</p>
      {visit.actsAs('steward') && (
        <PostForm action={`/materials/${row.key}/name`} class="acts">
          {proposed.by !== viewer.person && (
            <button class="btn" name="name" value={proposed.name}>
              {names.confirm}
            </button>
          )}
          <button class="btn line" name="name" value={row.name}>
            {names.keep}
          </button>
        </PostForm>
      )}
    </>
  );
}

export function MaterialNames(props: Props) {
  const { visit, row } = props;
  const { names } = visit.words.custody;
  const former = row.formerNames.map((text) => visit.words.materials.quoted({ text }));
  return (
    <>
      {former.length > 0 && <p class="soft">{names.formerly({ former: visit.say.list(former) })}</p>}
      <ProposedName {...props} />
    </>
  );
}
