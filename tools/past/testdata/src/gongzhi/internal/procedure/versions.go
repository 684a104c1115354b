package procedure

type StepsVersion int
