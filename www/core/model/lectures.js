/** The titles of the lectures in teaching/lecture/lectures/, by their names, in the order of a course. */
export const LECTURES = { ten_minutes: 'Raft in ten minutes', in_practice: 'Raft in practice' };
