// Words for taking in files of tickets.
export const tickets = {
  acts: {},
};
