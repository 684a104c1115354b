// Package suppliers serves the pages on which suppliers register, read notices, and send offers and letters. It also
// notifies suppliers, and has the routes through which officials verify an account or reset its password.
//
// Begin with [Service.Pages], which lists the pages. They are rendered from the folder templates. [Service.Routes]
// lists the officials' routes, and [Service.NotifySuppliers] queues the messages.
package suppliers
