// The page of tares: the empty weights of containers and vehicles.
import { AmountField, formatExactQuantity } from '#web/kit/amount.tsx';
import { ConcurrentEditGuard } from '#web/kit/editing.tsx';
import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';
import { quantityOf } from '#kernel';
import { ActionButton } from '#web/kit/action-button.tsx';
import type { YardTables } from '#custody/intake/yard.view.ts';
import { MAX_LISTED, mayManageYard } from './yard.queries.ts';
import { Headline } from '#web/kit/headline.tsx';

/**
 * Lists the saved tares. The form compares this whole list to detect concurrent edits, because saving an existing name
 * replaces its weight.
 */
export const listTares = ({ tare }: YardTables) =>
  tare.list({ limit: MAX_LISTED }).rows.map(({ key, name, ...row }) => ({ key, name, mass: quantityOf(row) }));

export function TaresPage({ visit, yard }: { readonly visit: Visit; readonly yard: YardTables }) {
  const { tares: words, back } = visit.words.custody.intake;
  const saved = listTares(yard);
  const tares = saved.map((row) => (
    <li>
      <span>
        <b>{row.name}</b> {formatExactQuantity(visit, row.mass)}
      </span>
      {mayManageYard(visit) && (
        <ActionButton action={`/tares/${row.key}/removal`} variant="link">
          {words.remove}
          <span class="unseen"> {row.name}</span>
        </ActionButton>
      )}
    </li>
  ));
  return (
    <div class="yard">
      <a class="back" href="/yard">
        {back}
      </a>
      <Headline detail={words.lead}>
        <b>{words.title}</b>
      </Headline>
      <ErrorSummary visit={visit} labels={{ name: words.name, mass: words.mass }} />
      {tares.length === 0 ? <p class="soft">{words.none}</p> : <ul class="yard-rows">{tares}</ul>}
      {mayManageYard(visit) && (
        <PostForm action="/tares">
          <ConcurrentEditGuard visit={visit} saved={saved}>
            {saved.map(({ name, mass }) => (
              <p>
                {name}: {formatExactQuantity(visit, mass)}
              </p>
            ))}
          </ConcurrentEditGuard>
          <Field visit={visit} name="name" label={words.name} hint={words.nameHint} required autocomplete="off" />
          <AmountField visit={visit} name="mass" label={words.mass} unit="KGM" required />
          <div class="acts">
            <button class="btn">{words.save}</button>
          </div>
        </PostForm>
      )}
    </div>
  );
}
