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
// # Files
//
// Begin with ratio.go. It has [Ratio], which tells "more than half" from "at least half". Then read pack.go, which has
// [Pack], [Figure] and [Load]. The other files are grouped by subject, so read only the group that you need.
//   - Rule packs: pack_province.go and pack_district.go apply a province's and a district's own figures, and
//     pack_relations.go checks that figures fit together. pack_sources.go finds the document to cite, and pack_file.go
//     exports and imports a district's figures. The packs themselves are JSON files in the folder data.
//   - Votes on renovations: consent_rule.go has [ConsentRule], and consent_named.go the built-in rules.
//     consent_count.go counts, consent_judge.go judges, and consent_forecast.go predicts. The other consent_*.go have
//     the totals, the quorum, and a rule in plain words. petition.go judges a proposal that owners have signed.
//   - Elections: election.go has [Election], election_sheet.go the [CountSheet], and election_count.go computes the
//     result. The other election_*.go have its parts, such as seating and second ballots. party.go counts a Party
//     election, recall.go a recall, and meeting.go a residents' meeting.
//   - Task lists: lists.go loads them, and match.go has [Match]. keywords.go derives the words that it looks for.
//     match_near.go and match_words.go also find items that are only similar.
//   - Purchases: purchase_channel.go has [ChooseChannel], and purchase_score.go ranks the offers. The other
//     purchase*.go have the limits and the checks of committees, score sheets, low prices and contracts. grant.go
//     divides a budget among proposals.
//   - Shared: money.go and area.go parse what people type, and errors.go has [Error] and its codes.
//
// # Packages below this folder
//
// Package identity decides whether two people, homes or organisations are the same. Package pattern has regular
// expressions that pass quickly over a text that cannot match.
package rules
