package gate

// The series about the time that a person has for a task.
const (
	NextWorkday         Series = "next-workday@"            // next: by the day
	DefaultPeriodIsFree Series = "default-period-extended-" // next: by the id of the command
)
