// What the record and My page say about this feature's events.

export const runsEvents = {
  acts: {
    FacilityDescribed: 'Described a facility',
    RecipeAdded: 'Added a recipe',
    RecipeRetired: 'Retired a recipe',
    RunRecorded: 'Recorded a run',
    RunReviewed: 'Reviewed a run',
    RunCorrectionProposed: 'Asked to correct a run',
    RunCorrectionDropped: 'Dropped a run’s correction',
    RunCorrected: 'Corrected a run',
  },
  recordSentences: {
    RunRecorded: '{actor} recorded a [run](/runs/{run}) at {facility}.',
    FacilityDescribed: '{actor} updated the description of {facility}.',
    RecipeAdded: '{actor} added the recipe “{name}” at {facility}.',
    RecipeRetired: '{actor} retired a recipe at {facility}.',
    RunReviewed: '{actor} reviewed a [run](/runs/{run}) at {facility}.',
    RunCorrectionProposed: '{by} proposed a correction to a [run](/runs/{run}) at {facility}.',
    RunCorrectionDropped: '{actor} dropped a proposed correction to a [run](/runs/{run}) at {facility}.',
    RunCorrected: '{by} corrected a [run](/runs/{run}) at {facility}.',
    'RunCorrectionProposed state=struck-out': '{by} proposed to strike out a [run](/runs/{run}) at {facility}.',
    'RunCorrected state=struck-out': '{by} struck out a [run](/runs/{run}) at {facility}.',
  },
};
