// Package tenders serves the buyer's side of a tender, the part of a purchase that invites offers: its notices,
// documents and lots, the files of opened offers, the suppliers' letters, and the evaluation. Officials use its JSON
// routes, and the experts who score offers use an HTML page.
//
// Begin with [Service.Routes] and [Service.ExpertPages]. [Service.LoadTender] reads a tender from its case.
package tenders
