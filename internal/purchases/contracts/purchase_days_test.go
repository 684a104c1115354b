package contracts

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTheCaseReadsThePaymentDayThatTheBookAccepts(t *testing.T) {
	t.Parallel()
	payBy := day(t, "2027-07-05")
	late := payBy.AddDays(1)
	owed := started(t).after(enteredOn(payBy, passed(t, 2)))
	assert.Zero(t, owed.book.BookedMilestone(2).PaidOn, "nothing is paid")

	paidLate := owed.after(enteredOn(late, on(late, paid(t, 2, 1, "P1"))))
	assert.Equal(t, late, paidLate.book.BookedMilestone(2).PaidOn)

	timely := enteredOn(late, on(payBy, paid(t, 2, 1, "P1")))
	assert.Equal(t, payBy, owed.after(timely).book.BookedMilestone(2).PaidOn)

	datedBack := paidLate.after(enteredOn(late.AddDays(1), undo(3)), timely)
	assert.Zero(t, datedBack.book.BookedMilestone(2).PaidOn, "the head has not agreed")
	assert.Equal(t, payBy, datedBack.after(review(datedBack.last().Seq, true)).book.BookedMilestone(2).PaidOn)
}
