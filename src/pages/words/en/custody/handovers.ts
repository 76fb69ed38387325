// Words for handing over loads.
export const handovers = {
  acts: {},
};
