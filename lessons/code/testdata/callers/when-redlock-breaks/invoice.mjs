import { charge, client, enter } from "../../../when-redlock-breaks/invoice.mjs";

/** @type {import("../caller.mjs").Call} */
export default async (work, commit) => {
  const invoice = { account: 7, id: 42 };
  const token = crypto.randomUUID();
  await enter(client, invoice, token);
  await work();
  await charge(client, invoice, token, 1999);
  commit();
};
