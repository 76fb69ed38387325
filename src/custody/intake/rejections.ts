import { defineRejections } from '#kernel';

export const intakeRejections = defineRejections({
  ImprobableLoad: [
    422,
    'that amount is unusually large for one load',
    'Check the scale and the unit. If the amount is right, confirm it.',
  ],
  BringerNotAMember: [
    422,
    'this person has never been a member',
    'Choose a member, or name nobody and enter a source.',
  ],
  OpeningStockTooLate: [
    409,
    'stock that was already here can be entered only for 90 days after the yard’s first entry',
    'Count its place, or record it as found on a lot of that material.',
  ],
  OpeningStockNotBrought: [422, 'stock that was already here was not brought by anybody', 'Leave out who brought it.'],
  TareNeedsMass: [422, 'a tare only applies to weights', 'Use kilograms or tonnes, or leave the tare out.'],
  TareTooHeavy: [
    422,
    'the scale shows no more than the empty weight',
    'Check the reading, and the container or vehicle you chose.',
  ],
  NoSuchTare: [
    404,
    'this container or vehicle is not on the list',
    'It may have been removed or weighed again. Reload the list.',
  ],
  NoSuchMatter: [404, 'this open matter could not be found', 'Check the link, or look for it in the list.'],
  MatterResolvedAlready: [409, 'this matter has already been resolved', 'Reload to see how.'],
});
