package app

import "context"

// OfficePhone returns the office number of an account, or "". Its mobile number is never offered for publication.
func (r *intakeReader) OfficePhone(ctx context.Context, user string) (string, error) {
	contacts, err := r.Contacts(ctx, user)
	return contacts[user].OfficePhone, err
}
