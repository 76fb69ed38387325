// The refusals of src/custody/tickets, in German.
export const tickets = {};
