// Lists either a vote's roll or its ballots.
import type { ComponentChildren } from 'preact';
import { isForCouncil } from '#community';
import { maySee } from '#kernel';
import { SearchForm } from '#web/kit/find.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { Pager } from '#web/kit/pager.tsx';
import type { Visit } from '#web/visit.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { hasReadableBallots, type Voters } from './voters.ts';

export type VoterList = 'roll' | 'ballots';

interface Props {
  readonly visit: Visit;
  readonly row: ProposalRow;
}

/** Links to the vote's roll and list of ballots, where they exist and the reader may see them. */
export function VoterLinks({ visit, row, but }: Props & { readonly but?: VoterList }) {
  if (row.frozenAt === null || !maySee(visit.viewer, ['community'])) return null;
  const lists: VoterList[] = hasReadableBallots(row) ? ['roll', 'ballots'] : ['roll'];
  return (
    <>
      {lists
        .filter((list) => list !== but)
        .map((list) => (
          <a href={visit.to(`/proposals/${row.key}/${list}`)}>{visit.words.decisions.voters[list]}</a>
        ))}
    </>
  );
}

interface NamesProps {
  readonly visit: Visit;
  readonly voters: Voters;
  /** What to say if nobody is listed. */
  readonly none: string;
  /** Links to show under the list. */
  readonly children?: ComponentChildren;
}

/** One page of names, with a search if there are more. */
export function VoterNames({ visit, voters: { rows, next }, none, children }: NamesProps) {
  const words = visit.words.decisions.voters;
  const { search, after } = visit.query;
  return (
    <>
      {(next || search || after) && <SearchForm visit={visit} label={words.search} />}
      {rows.length === 0 ? (
        <p class="big">{none}</p>
      ) : (
        <section>
          <List>
            {rows.map(({ person, name, note }) => (
              <ListItem title={name} href={visit.to(`/members/${person}`)}>
                {note && <span class="soft">{note}</span>}
              </ListItem>
            ))}
          </List>
        </section>
      )}
      <p class="foot">
        <Pager
          visit={visit}
          next={next}
          query={{ search: search || undefined }}
          param="after"
          label={words.more}
          inline
        />
        {children}
      </p>
    </>
  );
}

export function VotersPage({
  visit,
  row,
  list,
  voters,
}: Props & { readonly list: VoterList; readonly voters: Voters }) {
  const words = visit.words.decisions.voters;
  const describeSize = isForCouncil(row) ? visit.words.council.entitled : words.size;
  const size =
    row.rollSize === null ? '' : describeSize({ count: row.rollSize, formatted: visit.say.number(row.rollSize) });
  return (
    <div class="slim voters">
      <p class="when">
        <a href={visit.to(`/proposals/${row.key}`)}>{row.title}</a>
      </p>
      <Headline
        detail={
          list === 'roll'
            ? `${size} ${words.fixed}`
            : `${words.named} ${row.atTable ? visit.words.councilTable.voted : words.others}`
        }
      >
        <b>{words[list]}</b>
      </Headline>
      <VoterNames visit={visit} voters={voters} none={visit.query['search'] ? words.nobody : words.noBallots}>
        <VoterLinks visit={visit} row={row} but={list} />
      </VoterNames>
    </div>
  );
}
