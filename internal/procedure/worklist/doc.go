// Package worklist relates cases to a district's list of the work that communities must do (清单). Begin with [Work],
// which becomes an item of that list once it is approved. [UnboundCommunities] tells to whom an item does not apply,
// and [FindEmergencyWork] finds work that has begun before it is listed.
package worklist
