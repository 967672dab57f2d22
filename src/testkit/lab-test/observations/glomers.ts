// What the nodes of Gossip Glomers answer.

export const GLOMERS = {};
