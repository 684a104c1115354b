// Package purchases joins the routes of purchases into one module. The packages below it serve one subject each:
// tenders the buyer's side of a tender, suppliers the suppliers' pages and accounts, and contracts the contract
// register. This package has what needs several of them: the archive of a purchase, the list of its opened offers, and
// the buyers' to-do items that no workflow creates.
//
// Begin with [Service.Module], which lists all that purchases add to the program. The tests that send requests are
// here, since they need the whole module.
package purchases
