import { charge } from "../../../database-locks/locks.mjs";

/** @type {import("../caller.mjs").Call} */
export default async (work, commit) => {
  const charged = await charge(42, () => work());
  if (charged) commit();
  return charged;
};
