// Words for facilities, runs and yields.
export const runs = {
  acts: {},
};
