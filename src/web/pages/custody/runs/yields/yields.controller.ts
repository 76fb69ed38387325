// Routes for yields (the intake that allocation clauses divide up): an overview of all shares, and the account of each
// district or purpose.
import { Controller } from '@nestjs/common';
import { IsUUID, Matches } from 'class-validator';
import { OfferCustody } from '#custody/lots/lot.commands.ts';
import { materialCustodyView } from '#custody';
import { listDeliveriesTo, listYieldShares, type YieldsQuery } from '#custody/runs/yields/yields.queries.ts';
import { Acting, Command, ForLinkedPersons, notFound, Views, type Html, type SeeOther } from '#http';
import { isUuid } from '#kernel';
import { IsText } from '#validation';
import { Forms } from '#web/forms.ts';
import { parseTypedQuantity } from '#web/kit/amount.tsx';
import { searchMembers, listActiveParties } from '#web/kit/members.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { renderRunRejection } from '../refusal.tsx';
import { accountName, AccountPage, YieldsPage } from './yields.page.tsx';

class FilledClaim {
  @Matches(/^[a-z0-9][a-z0-9-]{0,63}$/)
  readonly account!: string;

  @IsUUID()
  readonly lot!: string;

  @IsUUID()
  readonly to!: string;

  @IsText(40)
  readonly amount!: string;
}

@Controller('yields')
export class YieldPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly views: Views,
  ) {}

  @Page('')
  async all(@Visiting() visit: Visit): Promise<Html> {
    const main = YieldsPage({
      visit,
      shares: await listYieldShares(this.yieldsQuery(visit)),
      custody: await visit.read(materialCustodyView),
    });
    return this.pages.show(visit, { title: visit.words.custody.runs.yields.title, main });
  }

  @Page(':account')
  async account(@Visiting() visit: Visit): Promise<Html> {
    const account = visit.params['account'] ?? '';
    const shares = (await listYieldShares(this.yieldsQuery(visit))).filter((share) => share.account === account);
    const deliveries = await listDeliveriesTo(this.yieldsQuery(visit), account, {
      after: visit.query['cursor'],
      limit: 20,
    });
    if (shares.length + deliveries.rows.length === 0 && !visit.people.party.get(account)) notFound('account', account);
    const chooses = !isUuid(account) && visit.viewer.roles.includes('keeper');
    const named = chooses ? [...listActiveParties(visit, 'facility'), ...(await searchMembers(visit))] : [];
    const seen = { visit, account, shares, deliveries, recipients: named.map(({ id, name }) => [id, name] as const) };
    const main = AccountPage({
      ...seen,
      custody: await visit.read(materialCustodyView),
      refusal: await renderRunRejection(visit),
    });
    return this.pages.show(visit, { title: accountName(visit, account), main });
  }

  @Form(':account/claims', 'account')
  @ForLinkedPersons()
  claim(
    @Command(FilledClaim) { account, lot, to, amount }: FilledClaim,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const offer = {
      lot,
      to,
      passes: 'ownership-and-custody',
      quantity: parseTypedQuantity(visit, 'amount', amount, 'KGM'),
    };
    return this.forms.carryOut(
      Object.assign(new OfferCustody(), offer, isUuid(account) ? {} : { purpose: account }),
      acting,
      `/yields/${account}`,
    );
  }

  private yieldsQuery({ viewer, community, position, now }: Visit): YieldsQuery {
    return { views: this.views, viewer, community: community?.community ?? '', position, now };
  }
}
