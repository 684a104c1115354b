package procedure

import (
	"regexp"
	"strings"
)

// Service is the role of a service account (对接系统): another system that calls the API with a token. It holds no
// post, and no person can be given the role.
const Service Role = "service"

// servicePrefix cannot occur in a login.
const servicePrefix = "service:"

var serviceCode = regexp.MustCompile(`^[a-z][a-z0-9-]{1,31}$`)

// ValidServiceCode reports whether a text can be the code of a service account.
func ValidServiceCode(code string) bool { return serviceCode.MatchString(code) }

// ServiceUser returns the user id under which a service account acts and holds tasks.
func ServiceUser(code string) string { return servicePrefix + code }

// ServiceCode returns the code of the service account with this user id. ok is false for a person.
func ServiceCode(user string) (code string, ok bool) { return strings.CutPrefix(user, servicePrefix) }

// ServiceSeat returns the seat of a stage that a service account answers.
func ServiceSeat(code string) Seat {
	return Seat{Role: Service, Where: AtDistrict, User: ServiceUser(code)}
}

// AllowsServiceAccounts reports whether a service account may be authorised to start the procedure. It must be
// defined as data or be filed by a department's clerk, and not be a child procedure. Only people may start an
// election, a vote or a purchase.
func (p Procedure) AllowsServiceAccounts() bool {
	return !p.Child && (p.Definition != "" || p.Initiator == DepartmentClerk)
}
