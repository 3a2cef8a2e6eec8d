import './connection.js';
import './room-stage.js';
import './take-home.js';
