// Package rules implements the calculations that the law prescribes. It compares ratios exactly, and matches a
// description of work against the communities' task lists (清单). It counts, judges and forecasts votes on
// renovations (表决), and counts the elections (选举) of residents' committees and Party organisations. It also has
// the limits, procurement methods and scores of government purchases (政府购买服务).
//
// Legal periods and limits, called figures, come from rule packs (规则配置). These give each figure's source and how
// well it was verified.
//
// The package is pure and uses no floating point. Of this project it imports only calendar and rules/identity.
//
// For example, 300 owners vote on rebuilding a shared part of their estate, and 210 take part. Article 278 of the Civil
// Code requires that two thirds of the owners take part, and that three quarters of those agree. [FindConsentRule]
// returns that rule for the id "cc278.special", and [Judge] applies it to the [Totals] of the vote. By heads, 158 votes
// in favour pass and 157 do not. The same two tests must also hold by floor area.
//
// Begin with [Ratio], which tells "more than half" from "at least half", and with [Pack], [Figure] and [Load]. Then
// read only the subject that you need:
//   - Votes on renovations: [ConsentRule] and [Judge].
//   - Elections: [Election] and [CountSheet].
//   - Task lists: [Match].
//   - Purchases: [ChooseChannel] and [Scoring].
//
// Package identity below this one decides whether two people, homes or organisations are the same. Package pattern has
// regular expressions that pass quickly over a text that cannot match.
package rules
