package gate

// RenewalAwaitsItsBudget takes the deadline from the task that enters a renewal's budget.
const RenewalAwaitsItsBudget ID = "a renewal awaits its budget without a deadline" // next
