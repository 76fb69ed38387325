// The section of a proposal's page that shows what it would change, or has changed.
import type { RuleChange } from '#web/pages/community/charter/changes.ts';
import { CharterTextChange } from '#web/pages/community/charter/text-change.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import type { OptionShown } from './effect.ts';
import type { ProposalProps } from './proposal.ts';
import { isStatement, isStillAhead } from './state.ts';
import { ProtocolChangeList } from './protocol-changes.tsx';
import { readsCommunity } from '#kernel';

function ElectionOptionList({ visit, options }: { readonly visit: Visit; readonly options: readonly OptionShown[] }) {
  return (
    <ol class="news">
      {options.map(({ title, prose, says, textChange }) => (
        <li>
          <b>{title}</b>
          {prose !== undefined && <UserText>{prose}</UserText>}
          {says.map((text) => (
            <span>{text}</span>
          ))}
          {textChange && <CharterTextChange visit={visit} change={textChange} />}
        </li>
      ))}
    </ol>
  );
}

interface RulesProps {
  readonly visit: Visit;
  readonly rules: readonly RuleChange[];
  /** True if the proposal may still be enacted. Only then is the current rule shown beside the proposed one. */
  readonly isAhead: boolean;
}

function RuleChangeList({ visit, rules, isAhead }: RulesProps) {
  const { decisions } = visit.words;
  return (
    <ul class="news">
      {rules.map(({ rule, was, becomes }) => (
        <li>
          <h3>{rule}</h3>
          {isAhead && <p class="soft">{`${decisions.ruleNow} ${was}`}</p>}
          <p>
            {isAhead && `${decisions.ruleThen} `}
            <b>{becomes}</b>
          </p>
        </li>
      ))}
    </ul>
  );
}

/** Whether the section comes first: whoever votes or admits must have read it, unless the headline says as much. */
export function leadsWithEffect({ row, effect, headline, possible }: ProposalProps['seen']): boolean {
  if (effect.textChange || effect.changes) return true;
  if (!(possible.vote || possible.admit) || headline !== undefined || isStatement(row.measure)) return false;
  return effect.rules.length > 0 || effect.sentences.some((text) => text !== `${row.title}.`);
}

export function ProposalEffect({ visit, seen }: ProposalProps) {
  const { row, effect, stage } = seen;
  const { decisions } = visit.words;
  const { sentences, rules, textChange, options, changes, requires } = effect;
  const isProtocol = row.kind === 'adopt-protocol';
  return (
    <Section
      class={leadsWithEffect(seen) ? 'effect-first' : undefined}
      title={stage === 'undecided' ? decisions.wouldChange : decisions.effect[stage]}
    >
      {sentences.map((text) => (
        <p class="big">{text}</p>
      ))}
      {changes && <ProtocolChangeList visit={visit} changes={changes} />}
      {textChange && <CharterTextChange visit={visit} change={textChange} />}
      {options.length > 0 && <ElectionOptionList visit={visit} options={options} />}
      {rules.length > 0 && <RuleChangeList visit={visit} rules={rules} isAhead={isStillAhead(stage)} />}
      {requires.map(({ id, title }) => (
        <p>
          {decisions.proposing.voting.dependsOn}{' '}
          {title === undefined ? (
            decisions.proposing.voting.notPublic
          ) : (
            <a href={visit.to(`/proposals/${id}`)}>{title}</a>
          )}
        </p>
      ))}
      {isProtocol && stage === 'undecided' && readsCommunity(visit.viewer) && (
        <p class="foot">
          <a href={visit.to(`/proposals/${row.key}/preview`)}>{decisions.tried.see}</a>
        </p>
      )}
      {row.protocol !== null && (row.state === 'enacted' || !isProtocol || changes !== undefined) && (
        <p class="foot">
          <a href={visit.to(`/protocols/${row.protocol}`)}>{decisions.seeProtocol}</a>
        </p>
      )}
    </Section>
  );
}
