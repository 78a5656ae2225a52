// The reply of GET /LANG/rows. See server/playground/lockpanel.

export interface Field {
  name: string;
  value: string;
  text: string;
}

export interface Row {
  id: string;
  state: "breaks" | "conditional" | "fenced" | "blocked" | "survived" | "unchecked";
  mark: string;
  sign: string;
  title: string;
  result: string;
  wait?: string;
  note?: string;
  detail?: string;
  conditions?: string;
  follows?: string;
  run?: string;
  remedies?: { name: string; label: string }[];
  lesson?: { href: string; title: string };
}

export interface Conclusion {
  kind: "keep" | "breaks" | "longer" | "shorter" | "watchdog" | "renewal" | "quorum" | "prompt";
  title: string;
  text: string;
  button?: string;
  /** The button's fields, as a query. */
  enter?: string;
  premise?: string;
  /** The words of `premise` that lead to the checklist. */
  premiseLink?: string;
  checklist?: { href: string; title: string };
  closing?: string;
  /** The words of `closing` that lead to the lesson. */
  link?: string;
  lesson?: { href: string; title: string };
  /** What to show instead, until the visitor has given a TTL or a work time. */
  prompt?: string;
}

export interface Timings {
  kind: "slowed" | "real" | "custom" | "released";
  text: string;
  offer: string;
  label: string;
}

export interface TimingsNotice {
  text: string;
  /** The new value of each field that `text` names. */
  values: Record<string, string>;
}

export interface Lock {
  run: string;
  fields: Field[];
  address?: string;
  timings?: Timings;
  notice?: TimingsNotice;
  assumes?: string;
  rows?: Row[];
  conclusion?: Conclusion;
  partial?: boolean; // more rows will follow
  /** The place in the server's queue, from 1, while the request waits. */
  place?: number;
}

export interface Refusal {
  error: string;
  field?: string;
}
