// The refusals of src/custody/tickets, in Portuguese.
export const tickets = {};
