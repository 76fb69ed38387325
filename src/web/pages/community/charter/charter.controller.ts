// Pages of the charter: read it, and propose a change to one of its rules.
import { Body, Controller, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { withoutUnchangedSettings, hasCouncil, USUAL_COUNCIL } from '#community';
import { DraftProposal, ReviseProposal } from '#governance/proposals/proposal.commands.ts';
import { Acting, ForLinkedPersons, notFound, SeeOther, submittedFieldsOf, toValidatedCommand, type Html } from '#http';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { applyRulesChange, type RulesChange } from '#community/charter/rules.ts';
import { RuleChangePage } from './change.page.tsx';
import { CharterPage } from './charter.page.tsx';
import { loadChangeToRepeat, loadIdea, votingSettingsOf } from './idea.ts';
import { isRule } from './sentences.ts';
import { readSettings, settingsOfRule } from './settings.tsx';
import { withSuggestedRules } from './suggested-rules.ts';

const requireCommunity = ({ community }: Visit) => community ?? notFound('community', 'community');

/** Handing over to the council, and taking back from it, come with their title and their ticks. */
function findCouncilStart({ community, query }: Visit) {
  if (!hasCouncil(community?.rules)) return 'council';
  return query['off'] === undefined ? undefined : 'no-council';
}

/** @param change what the form's fields start with, in place of the rules in force */
function loadRequestedRule(visit: Visit, change: RulesChange = {}) {
  const community = requireCommunity(visit);
  const name = visit.params['rule'] ?? '';
  const rule = isRule(name) ? name : notFound('rule', name);
  const suggested = withSuggestedRules(community.rules);
  const start = rule === 'council' ? findCouncilStart(visit) : undefined;
  const rules =
    start === 'no-council'
      ? { ...suggested, council: { ...USUAL_COUNCIL, ...suggested.council, decides: [] } }
      : suggested;
  const title = start && visit.words.decisions.proposing.starts[start][0];
  const form = { name: 'rules', settings: settingsOfRule(rule), rules: applyRulesChange(rules, change) };
  return { community, rule, title, form };
}

@Controller('charter')
export class CharterPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
  ) {}

  @Page('')
  async charter(@Visiting() visit: Visit): Promise<Html> {
    const main = CharterPage({ visit, community: requireCommunity(visit), idea: await loadIdea(visit) });
    return this.pages.show(visit, { title: visit.words.charter.title, main });
  }

  @Page('rules/:rule')
  async change(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
    if (visit.isPast) return new SeeOther(visit.to('/charter'));
    const earlier = await loadChangeToRepeat(visit);
    const subject = { ...loadRequestedRule(visit, earlier?.rules), idea: await loadIdea(visit), earlier };
    const title = visit.words.charter.rules[subject.rule];
    return this.pages.show(visit, { title, main: RuleChangePage({ visit, ...subject }) });
  }

  @Form('rules/:rule', 'change')
  @ForLinkedPersons()
  async propose(
    @Visiting() visit: Visit,
    @Req() request: FastifyRequest,
    @Body() { title, prose, writtenAgainst }: Partial<DraftProposal> = {},
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    const { community, form } = loadRequestedRule(visit);
    const typed = readSettings(form, new Map(submittedFieldsOf(request)), visit.say.language, community.rules);
    const rules = withoutUnchangedSettings(typed, community.rules);
    const draft = { title, prose, writtenAgainst, measure: { kind: 'change-rules', rules } };
    const idea = await loadIdea(visit);
    if (!idea) {
      const command = await toValidatedCommand(DraftProposal, draft);
      return this.forms.carryOut(command, acting, ({ id }) => `/proposals/${id as string}`);
    }
    const revision = { proposal: idea.key, ...votingSettingsOf(idea), ...draft };
    return this.forms.choose(await toValidatedCommand(ReviseProposal, revision), acting, `/proposals/${idea.key}`);
  }
}
