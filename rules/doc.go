// Package rules implements the calculations that the law prescribes. It compares ratios exactly, and matches a
// description of work against the communities' task lists (清单). It counts, judges and forecasts votes on
// renovations (表决), and counts the elections (选举) of residents' committees and Party organisations. It also has
// the limits, procurement methods and scores of government purchases (政府购买服务).
//
// Legal periods and limits, called figures, come from rule packs (规则配置). These give each figure's source and how
// well it was verified.
//
// The package is pure and uses no floating point. Of this project it imports only calendar and rules/identity.
package rules
