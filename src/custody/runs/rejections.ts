import { defineRejections } from '#kernel';

export const runRejections = defineRejections({
  NoSuchFacility: [
    404,
    'this facility could not be found',
    'Choose one from the list, or ask a steward to register it.',
  ],
  MayNotManageFacility: [403, 'you cannot change this facility', 'Ask a steward or one of its representatives.'],
  FacilityStateOutOfOrder: [
    409,
    'the facility cannot go from its current state to that one',
    'A facility is planned, then in use or resting, and finally closed. Choose a state that can come next.',
  ],
  MoreThanFits: [422, 'that is more than fits into this facility', 'Check the amounts, or record several runs.'],
  NoSuchRecipe: [404, 'this facility has no such recipe', 'Choose one of its recipes, or go on without one.'],
  TooManyRecipes: [409, 'this facility already has 50 recipes', 'Retire one that is no longer used.'],
  MayNotRun: [
    403,
    'only keepers and this facility’s representatives can record or correct its runs',
    'Ask one of them.',
  ],
  NotAtFacility: [422, 'the facility does not hold one of these lots', 'Hand the lot over to the facility first.'],
  InputsOfSeveralOwners: [
    422,
    'these lots have different owners, so it is unclear who would own the product',
    'Record one run for each owner, or transfer ownership first.',
  ],
  RunIsIncomplete: [
    422,
    'a run needs something that went in, and a product or a named loss',
    'Enter the missing amounts.',
  ],
  MassNeeded: [422, 'runs balance by mass, so pieces and volumes need a weight too', 'Enter what they weigh.'],
  MassContradictsQuantity: [
    422,
    'an amount and its weight contradict each other',
    'Give a weight only for pieces and volumes.',
  ],
  MoreOutThanIn: [
    422,
    'products and losses weigh more than what went in',
    'Check the amounts. If you added water or anything else, take it in as a lot and include it.',
  ],
  NoSuchRun: [404, 'this run could not be found', 'Check the link, or look for it on the facility’s page.'],
  RunStruckOut: [409, 'this run has been struck out', 'Record a new run instead.'],
  NotPartOfRun: [
    422,
    'that lot was not part of this run',
    'To use other lots, strike the run out and record it again.',
  ],
  RunUnchanged: [422, 'this correction changes nothing', 'Change an amount, or strike the run out.'],
  RunIsBuiltOn: [
    409,
    'one of this run’s lots has since been merged or used, so the correction cannot be booked',
    'Bring the material back or correct the later entry first.',
  ],
  RaiseOneLotAtATime: [
    422,
    'several of these lots count towards the same quota or share',
    'Increase only one of them in each correction.',
  ],
  RunCorrectionWaits: [
    409,
    'another correction of this run is waiting for confirmation',
    'Have it confirmed, or drop it first.',
  ],
  NothingWaitsOnRun: [409, 'this is not waiting to be reviewed or confirmed', 'Reload to see where the run stands.'],
  NotASecondForRun: [
    403,
    'a second person must check this',
    'Ask a keeper who did not make the entry, or a steward if there is no such keeper.',
  ],
});
