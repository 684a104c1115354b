// Package cases is the case service. A case is one run of a procedure, such as an application that passes several
// reviews. The service loads a case as a session may see it, decides what the user may read and do, checks and stores
// commands, and sends them to the case's Temporal workflow. It has no routes, and knows features only as Extensions.
//
// Begin with [Service.Start], which files an application, and [Service.ActOnTask], which answers a task. Both validate
// a request, store it as a command, and deliver the command to the workflow. [Service.Load] reads a case into a
// [Loaded], from which permissions and actions are computed, and [Service.Detail] builds the page of a case from that.
//
// A subject that needs little of this package has a package of its own in a folder below it. Some of those know nothing
// of this one, and the service calls them, as [Service.Duties] does. The others call the service through an interface
// of their own, as package corrections does. Where acting depends on a correction, it asks an [Assessor].
package cases
