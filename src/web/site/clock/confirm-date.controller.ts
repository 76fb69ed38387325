// Lets a steward confirm that the town really was off for as long as the clock says.
import { Controller, Inject, Optional } from '@nestjs/common';
import { ClockConfirmation, Command, CONFIRM_DATE_PATH, ForRoles, SeeOther, type Html } from '#http';
import { dayOf, defineRejections, msOf, type Day } from '#kernel';
import { IsDay } from '#validation';
import { Pages } from '#web/pages.ts';
import { Form, Page, VisitingEvenWithoutViews } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { describeClockDoubtPage } from './clock-doubt.page.tsx';

const rejections = defineRejections({
  DateDiffersFromClock: [
    422,
    'this is not the date that the service’s clock shows',
    'If you typed today’s date, the clock is wrong. Ask whoever runs the service to set it.',
  ],
});

class ConfirmDate {
  @IsDay()
  readonly today!: Day;
}

@Controller()
export class ConfirmDatePages {
  constructor(
    private readonly pages: Pages,
    @Optional() @Inject(ClockConfirmation) private readonly clock?: ClockConfirmation,
  ) {}

  @Page(CONFIRM_DATE_PATH)
  async waiting(@VisitingEvenWithoutViews() visit: Visit): Promise<Html | SeeOther> {
    const doubt = this.clock?.doubt();
    return doubt ? this.pages.show(visit, describeClockDoubtPage(visit, doubt)) : new SeeOther('/');
  }

  @Form(CONFIRM_DATE_PATH, 'waiting')
  @ForRoles('steward')
  confirm(@Command(ConfirmDate) { today }: ConfirmDate, @VisitingEvenWithoutViews() visit: Visit): SeeOther {
    const doubt = this.clock?.doubt();
    if (doubt && today !== dayOf(msOf(doubt.now), visit.say.timeZone)) throw rejections.DateDiffersFromClock();
    if (doubt) this.clock?.confirm();
    return new SeeOther('/');
  }
}
