import type { ContractTerms } from "../../../api/types";
import { emptyLine, type Line, linesOf, milestonesOf, sumOf } from "./schedule";

export type Member = NonNullable<ContractTerms["provider"]["members"]>[number];

/** The values of the registration form. Unfilled fields are undefined or empty. */
export interface TermsForm {
  number: string;
  title: string;
  item: string;
  provider: string;
  code: string;
  /** The other members of a consortium. A case supplies its own. */
  partners: Member[];
  channel: ContractTerms["channel"] | undefined;
  communities: string[];
  case: string;
  approval: string;
  distinct: string;
  renamed: string;
  budget: number | undefined;
  signed: string;
  term: ContractTerms["term"];
  within: number | undefined;
  year: number | undefined;
  granted: number | undefined;
  basis: string;
  bid: number | undefined;
  performance: number | undefined;
  back: string;
  lines: Line[];
}

/** The initial values of the registration form, prefilled from the purchase. */
export function initialTerms(today: string, known?: ContractTerms): TermsForm {
  const lines = linesOf(known?.milestones ?? []);
  return {
    number: known?.number ?? "",
    title: known?.title ?? "",
    item: known?.item ?? "",
    provider: known?.provider.name ?? "",
    code: known?.provider.code ?? "",
    partners: [],
    channel: known?.channel,
    communities: known?.communities ?? [],
    case: known?.case ?? "",
    approval: "",
    distinct: "",
    renamed: "",
    budget: known?.budget,
    signed: known?.signed || today,
    term: known?.term ?? { from: "", until: "", fixed: false, continuous: false, funded: false, stable: false },
    within: known?.pay_within || 30,
    year: known?.funds[0]?.year ?? Number(today.slice(0, 4)),
    granted: known?.funds[0]?.fen,
    basis: known?.funds[0]?.basis ?? "",
    bid: undefined,
    performance: known?.bonds?.[0]?.fen,
    back: "",
    lines: lines.length > 0 ? lines : [emptyLine],
  };
}

/** Which of the fields that depend on the method and the case the form shows. A hidden one is not sent. */
export function shownFields({ case: number, channel }: Pick<TermsForm, "case" | "channel">) {
  const hasNoCase = !number.trim();
  const isOneOf = (...channels: TermsForm["channel"][]) => channels.includes(channel);
  return {
    approval: hasNoCase && isOneOf("talks", "negotiation", "sole_source"),
    distinct: hasNoCase && !isOneOf(undefined, "tender", "grant"),
    bid: hasNoCase,
  };
}

/** Converts the form to the request body. The server validates it, and refuses the 0 that stands for a blank number. */
export function termsOf(f: TermsForm, channel: ContractTerms["channel"]): ContractTerms {
  const shown = shownFields({ case: f.case, channel });
  const firm = (name: string, code: string) => ({
    name: name.trim(),
    code: code.normalize("NFKC").replace(/\s/g, "").toUpperCase(),
  });
  const lead = firm(f.provider, f.code);
  return {
    number: f.number.trim(),
    title: f.title.trim(),
    item: f.item.trim(),
    communities: f.communities,
    channel,
    provider:
      f.partners.length > 0 ? { ...lead, members: [lead, ...f.partners.map((m) => firm(m.name, m.code))] } : lead,
    price: sumOf(f.lines),
    budget: f.budget ?? 0,
    signed: f.signed,
    term: f.term,
    pay_within: f.within ?? 0,
    funds: [{ year: f.year ?? 0, fen: f.granted ?? 0, basis: f.basis.trim() }],
    bonds: [
      ...(shown.bid && f.bid ? [{ kind: "bid" as const, fen: f.bid }] : []),
      ...(f.performance ? [{ kind: "performance" as const, fen: f.performance, due: f.back }] : []),
    ],
    milestones: milestonesOf(f.lines),
    ...(shown.approval && f.approval.trim() ? { approval: f.approval.trim() } : {}),
    ...(shown.distinct && f.distinct.trim() ? { distinct: f.distinct.trim() } : {}),
    ...(f.renamed.trim() ? { renamed: f.renamed.trim() } : {}),
    ...(f.case.trim() ? { case: f.case.trim() } : {}),
  };
}
